// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

/**
 * A request to keep an entry and all after it until they have been read, for example while a member
 * copies the data as of that entry. It is ignored while the log exceeds twice its size limit.
 */
public final class OplogHold implements AutoCloseable {
  private final OplogSpace space;
  private final OpTime from;

  OplogHold(OplogSpace space, OpTime from) {
    this.space = space;
    this.from = from;
  }

  /** The oldest entry to keep. */
  public OpTime from() {
    return from;
  }

  @Override
  public void close() {
    space.release(this);
  }
}
