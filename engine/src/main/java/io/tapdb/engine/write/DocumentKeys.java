// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.WriteMemory;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.index.KeyMeter;

/** Computes the keys of one version of a document, charges them, and limits their sum. */
final class DocumentKeys implements KeyMeter {
  /** The heap that a key needs besides its bytes: first in a plan, then in the memtable too. */
  static final int KEY_BYTES = 160;

  /**
   * Keys below this share of the limit are admitted whatever other indexes hold. A collection has
   * at most 64 indexes, so a document can exceed the limit by a quarter at most.
   */
  private static final int NEGLIGIBLE_SHARE = 256;

  private final Doc document;
  private final WriteMemory memory;
  private final boolean mayRefuse;
  private long bytes;
  private int longest;
  private boolean newFormat;

  /** The bytes of the keys in the last index, which exist twice until they have been copied. */
  private long copied;

  /** A bit for each index whose keys are in {@link #bytes}. */
  private long counted;

  DocumentKeys(Doc document, WriteMemory memory, boolean mayRefuse) {
    this.document = document;
    this.memory = memory;
    this.mayRefuse = mayRefuse;
  }

  /** Its keys in the index with that number. */
  IndexKeys in(CollectionEntry collection, int index) {
    memory.take(-copied);
    copied = 0;
    counted |= 1L << index;
    return collection.indexes().get(index).keysOf(document, this);
  }

  /**
   * Applies the limit to the keys in the remaining indexes too. A delete needs them all at once, so
   * they must not grow index by index.
   */
  void checkWithOtherIndexes(CollectionEntry collection) {
    if (!mayRefuse || bytes <= memory.maxKeyBytes() / NEGLIGIBLE_SHARE) {
      return;
    }
    for (int index = 0; index < collection.indexes().size(); index++) {
      if ((counted & 1L << index) == 0) {
        long before = bytes;
        count(collection, index);
        memory.take(before - bytes);
      }
    }
  }

  private void count(CollectionEntry collection, int index) {
    try {
      var unused = in(collection, index);
    } catch (TapdbException refused) {
      // a build that has yet to come to the document decides for itself whether it fits
      if (bytes > memory.maxKeyBytes()) {
        throw refused;
      }
      memory.work().checkNow();
    }
  }

  @Override
  public void add(int length) {
    bytes += length + KEY_BYTES;
    if (mayRefuse && bytes > memory.maxKeyBytes()) {
      throw Refusals.tooManyKeys("a document in all its indexes", memory.maxKeyBytes());
    }
    longest = Math.max(longest, length);
    copied += length;
    memory.take(2L * length + KEY_BYTES);
    memory.work().pass(length + KEY_BYTES);
  }

  @Override
  public void noteNewFormat() {
    newFormat = true;
  }

  /** The length of the longest key so far. */
  int longest() {
    return longest;
  }

  boolean needsNewFormat() {
    return newFormat;
  }

  @Override
  public boolean mayRefuse() {
    return mayRefuse;
  }

  @Override
  public WorkMeter work() {
    return memory.work();
  }
}
