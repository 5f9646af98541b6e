// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.QueryMemory;

/**
 * The record ids seen so far, so that a document found by several keys is returned once. It is a
 * hash table of bitmaps for 64 ids each; as ids are consecutive, a whole collection takes about a
 * byte per document.
 */
public final class RecordIdSet {
  private final QueryMemory.Part memory;
  private long[] blocks = new long[16];
  private long[] bits = new long[16];
  private int size;

  /** An empty set that adds its growth to that memory. */
  public RecordIdSet(QueryMemory.Part memory) {
    this.memory = memory;
  }

  /** Adds an id; false if it was already there. */
  public boolean add(long recordId) {
    if (size * 2 >= bits.length) {
      grow();
    }
    int slot = slotOf(recordId >>> 6);
    long before = bits[slot];
    size += before == 0 ? 1 : 0;
    blocks[slot] = recordId >>> 6;
    bits[slot] |= 1L << (recordId & 63);
    return bits[slot] != before;
  }

  public boolean contains(long recordId) {
    return (bits[slotOf(recordId >>> 6)] & 1L << (recordId & 63)) != 0;
  }

  /** The slot that holds the block, or the free one for it. */
  private int slotOf(long block) {
    int mask = bits.length - 1;
    long mixed = block * 0x9E3779B97F4A7C15L;
    int slot = (int) (mixed ^ (mixed >>> 32)) & mask;
    while (bits[slot] != 0 && blocks[slot] != block) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void grow() {
    memory.add(heldBytes());
    long[] oldBlocks = blocks;
    long[] oldBits = bits;
    blocks = new long[oldBits.length * 2];
    bits = new long[oldBits.length * 2];
    for (int i = 0; i < oldBits.length; i++) {
      if (oldBits[i] != 0) {
        int slot = slotOf(oldBlocks[i]);
        blocks[slot] = oldBlocks[i];
        bits[slot] = oldBits[i];
      }
    }
  }

  public long heldBytes() {
    return 2L * bits.length * Long.BYTES;
  }
}
