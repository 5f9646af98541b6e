// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;

/**
 * One thread's view of a node of a {@link VersionTree}, which it moves from node to node. A leaf
 * has keys in its slots, and any other node has children, whose keys are their low bounds.
 *
 * <p>As in Masstree (Mao, Kohler and Morris, 2012), slots are filled in the order of arrival and
 * never move. A permutation of four bits for each slot gives their order. An insert writes the
 * other of two permutations, and publishes it by raising the count. So a reader never waits for the
 * writer.
 *
 * <p>Each slot has a head: the eight bytes of its key after the prefix that the node's bounds
 * share. Most comparisons therefore stay within the node.
 */
final class TreeNode {
  static final int SLOTS = 16;

  private static final int COUNT_AT = 0;

  /** The length of the shared prefix, and in the lowest bit whether the node is a leaf. */
  private static final int SHAPE_AT = 4;

  private static final int LOW_AT = 8;
  private static final int HIGH_AT = 12;
  private static final int PERMUTATIONS_AT = 16;
  private static final int SLOTS_AT = PERMUTATIONS_AT + 2 * Long.BYTES;
  private static final int HEADS_AT = SLOTS_AT + SLOTS * Integer.BYTES;
  private static final int WORDS = HEADS_AT / Long.BYTES + SLOTS;
  private static final int INDEX_BITS = 4;
  private static final long IDENTITY = 0xFEDC_BA98_7654_3210L;

  private final Arena arena;
  private int address;
  private ByteBuffer slab;
  private int start;
  private int shared;
  private boolean isLeaf;
  private int count;
  private long permutation;

  TreeNode(Arena arena) {
    this.arena = arena;
  }

  /** A new, empty node for the keys from one bound to before another; either may be none. */
  static TreeNode create(Arena arena, boolean isLeaf, int low, int high) {
    int address = arena.allocateInOneChunk(WORDS);
    int start = arena.offset(address);
    arena
        .slab(address)
        .putInt(start + COUNT_AT, 0)
        .putInt(start + SHAPE_AT, (Blobs.shared(arena, low, high) << 1) | (isLeaf ? 1 : 0))
        .putInt(start + LOW_AT, low)
        .putInt(start + HIGH_AT, high);
    TreeNode node = new TreeNode(arena);
    node.moveTo(address);
    return node;
  }

  /** Shows that node, with the slots that it has now. */
  void moveTo(int node) {
    address = node;
    slab = arena.slab(node);
    start = arena.offset(node);
    int shape = slab.getInt(start + SHAPE_AT);
    shared = shape >>> 1;
    isLeaf = (shape & 1) == 1;
    do {
      count = slab.getInt(start + COUNT_AT);
      VarHandle.acquireFence();
      permutation = slab.getLong(permutationAt(count));
    } while (hasGrown());
  }

  /**
   * Moves to a child; or, if that may have been split meanwhile, to the present state of this node.
   */
  void descend(int rank) {
    int child = slot(rank);
    moveTo(hasGrown() ? address : child);
  }

  private boolean hasGrown() {
    VarHandle.acquireFence();
    return slab.getInt(start + COUNT_AT) != count;
  }

  private int permutationAt(int slots) {
    return start + PERMUTATIONS_AT + (slots & 1) * Long.BYTES;
  }

  int address() {
    return address;
  }

  boolean isLeaf() {
    return isLeaf;
  }

  int count() {
    return count;
  }

  int low() {
    return arena.getInt(address, LOW_AT / Integer.BYTES);
  }

  int high() {
    return arena.getInt(address, HIGH_AT / Integer.BYTES);
  }

  private int index(int rank) {
    return (int) (permutation >>> (INDEX_BITS * rank)) & (SLOTS - 1);
  }

  /**
   * The key or child at a place in the order. It asks the arena, since a cursor may outlive that.
   */
  int slot(int rank) {
    int slot = arena.slab(address).getInt(start + SLOTS_AT + index(rank) * Integer.BYTES);
    VarHandle.acquireFence();
    return slot;
  }

  /** The key at a place in the order. */
  int key(int rank) {
    return keyOf(slot(rank));
  }

  private int keyOf(int slot) {
    return isLeaf ? slot : arena.getInt(slot, LOW_AT / Integer.BYTES);
  }

  private long head(int rank) {
    return slab.getLong(start + HEADS_AT + index(rank) * Long.BYTES);
  }

  /** Like a binary search of an array, for a key from the low to the high bound. */
  int search(byte[] key) {
    long head = Blobs.head(key, shared);
    int from = 0;
    int to = count;
    while (from < to) {
      int middle = (from + to) >>> 1;
      int order = Long.compareUnsigned(head(middle), head);
      if (order == 0) {
        order = Blobs.compare(arena, key(middle), key, shared + Long.BYTES);
        if (order == 0) {
          return middle;
        }
      }
      from = order < 0 ? middle + 1 : from;
      to = order < 0 ? to : middle;
    }
    return ~from;
  }

  /** The rank of the last key that is not after this one, or -1. */
  int floor(byte[] key) {
    int found = search(key);
    return found >= 0 ? found : ~found - 1;
  }

  /** The rank of the last key before this one, or -1; null is after all keys. */
  int lower(byte[] key) {
    int found = key == null ? count : search(key);
    return (found >= 0 ? found : ~found) - 1;
  }

  /** Adds a key or child to a node that is not full. */
  void insert(int rank, int slot) {
    fill(count, slot, Blobs.head(arena, keyOf(slot), shared));
    long before = (1L << (INDEX_BITS * rank)) - 1;
    long after = (permutation & ~before) << INDEX_BITS;
    publish(count + 1, (permutation & before) | ((long) count << (INDEX_BITS * rank)) | after);
  }

  /** Replaces a child by one with the same low bound. */
  void replace(int rank, int child) {
    arena.setRelease(address, SLOTS_AT / Integer.BYTES + index(rank), child);
  }

  /** A new node with the slots from one rank to before another. */
  TreeNode copy(int from, int to) {
    TreeNode copy =
        create(arena, isLeaf, from == 0 ? low() : key(from), to == count ? high() : key(to));
    for (int rank = from; rank < to; rank++) {
      long head = copy.shared == shared ? head(rank) : Blobs.head(arena, key(rank), copy.shared);
      copy.fill(rank - from, slot(rank), head);
    }
    copy.publish(to - from, IDENTITY);
    return copy;
  }

  private void fill(int index, int slot, long head) {
    slab.putInt(start + SLOTS_AT + index * Integer.BYTES, slot);
    slab.putLong(start + HEADS_AT + index * Long.BYTES, head);
  }

  private void publish(int newCount, long newPermutation) {
    // whoever sees this permutation in place of the last but one must see that the count has risen
    VarHandle.releaseFence();
    slab.putLong(permutationAt(newCount), newPermutation);
    VarHandle.releaseFence();
    slab.putInt(start + COUNT_AT, newCount);
    count = newCount;
    permutation = newPermutation;
  }
}
