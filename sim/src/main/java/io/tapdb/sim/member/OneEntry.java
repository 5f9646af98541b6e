// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.member;

import io.tapdb.engine.store.StableStore;

/** What a flush writes to plant a change of one entry; a null value removes it. */
public final class OneEntry implements StableStore.Entries {
  private final int table;
  private final byte[] key;
  private final byte[] value;
  private int calls;

  public OneEntry(int table, byte[] key, byte[] value) {
    this.table = table;
    this.key = key;
    this.value = value;
  }

  @Override
  public boolean next() {
    return calls++ == 0;
  }

  @Override
  public int table() {
    return table;
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] value() {
    return value;
  }
}
