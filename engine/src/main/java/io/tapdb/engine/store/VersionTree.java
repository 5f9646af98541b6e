// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

/**
 * The keys of a section in order: a B+ tree in an {@link Arena}, for one writer and readers without
 * locks. A search misses the processor's cache a few times, where a skip list does at every step.
 *
 * <p>A {@link TreeNode} takes new keys in place. A full one is replaced by two copies, and stays as
 * it was. So a reader may be in a node that has been replaced, but that has everything that was put
 * before the reader began. No key is ever removed.
 */
final class VersionTree {
  private static final byte[] MIN_KEY = {};

  private final Arena arena;
  private volatile int root;

  /** The writer's position: the leaf of its last key, where ascending keys need no search. */
  private final TreeNode position;

  /** The last key if it is the greatest of all, or else none. */
  private int appended;

  VersionTree(Arena arena) {
    this.arena = arena;
    this.position = TreeNode.create(arena, true, Arena.NONE, Arena.NONE);
    this.root = position.address();
  }

  /** The blob with that key, or {@link Arena#NONE}. */
  int get(byte[] key) {
    TreeNode leaf = new TreeNode(arena);
    moveToLeaf(leaf, key);
    int rank = leaf.search(key);
    return rank < 0 ? Arena.NONE : leaf.slot(rank);
  }

  private void moveToLeaf(TreeNode node, byte[] key) {
    node.moveTo(root);
    while (!node.isLeaf()) {
      node.descend(node.floor(key));
    }
  }

  /** The blob with that key, which is added without a tag if there is none; writer only. */
  int add(byte[] key) {
    int rank = position.count();
    if (appended == Arena.NONE
        || rank == TreeNode.SLOTS
        || Blobs.compare(arena, appended, key, 0) >= 0) {
      appended = Arena.NONE;
      moveToLeafWithRoom(key);
      int found = position.search(key);
      if (found >= 0) {
        return position.slot(found);
      }
      rank = ~found;
    }
    int blob = Blobs.add(arena, key);
    if (rank == position.count() && position.high() == Arena.NONE) {
      appended = blob;
    }
    position.insert(rank, blob);
    return blob;
  }

  /** Splits the full nodes on the way down, so that a parent always has room for another child. */
  private void moveToLeafWithRoom(byte[] key) {
    int parent = Arena.NONE;
    int rank = 0;
    position.moveTo(root);
    while (true) {
      if (position.count() == TreeNode.SLOTS) {
        split(parent, rank, key);
      }
      if (position.isLeaf()) {
        return;
      }
      parent = position.address();
      rank = position.floor(key);
      position.moveTo(position.slot(rank));
    }
  }

  /**
   * Splits the node at the position, which has that rank in its parent, and moves to the parent.
   */
  private void split(int parent, int rank, byte[] key) {
    int last = TreeNode.SLOTS - 1;
    // ascending keys would leave every node half empty
    boolean ascends = position.high() == Arena.NONE && position.floor(key) == last;
    int middle = ascends ? last : TreeNode.SLOTS / 2;
    int lower = position.copy(0, middle).address();
    int upper = position.copy(middle, TreeNode.SLOTS).address();
    if (parent == Arena.NONE) {
      TreeNode top = TreeNode.create(arena, false, Arena.NONE, Arena.NONE);
      top.insert(0, lower);
      top.insert(1, upper);
      root = top.address();
      position.moveTo(root);
    } else {
      position.moveTo(parent);
      // in this order, so that the upper keys can be reached at all times
      position.insert(rank + 1, upper);
      position.replace(rank, lower);
    }
  }

  /** Iterates over the keys of a range. */
  Walk walk(KeyRange range, boolean reverse) {
    return new Walk(range, reverse);
  }

  /** Used by one thread. */
  final class Walk {
    private final TreeNode leaf = new TreeNode(arena);

    /** The leaf's parent, which leads to the next leaf without a search; empty if there is none. */
    private final TreeNode parent = new TreeNode(arena);

    private final boolean reverse;
    private final byte[] end;
    private int rankOfLeaf;
    private int rank;

    private Walk(KeyRange range, boolean reverse) {
      this.reverse = reverse;
      this.end = reverse ? range.low() : range.high();
      seek(reverse ? range.high() : range.low());
    }

    /** See {@link EntryCursor#seek}; null is the beginning of the walk through all keys. */
    void seek(byte[] bound) {
      byte[] key = bound == null && !reverse ? MIN_KEY : bound;
      int above = Arena.NONE;
      leaf.moveTo(root);
      while (!leaf.isLeaf()) {
        above = leaf.address();
        rankOfLeaf = reverse ? Math.max(0, leaf.lower(key)) : leaf.floor(key);
        leaf.descend(rankOfLeaf);
      }
      if (above != Arena.NONE) {
        parent.moveTo(above);
      }
      rank = leaf.lower(key) + (reverse ? 1 : 0);
    }

    boolean next() {
      while (reverse ? rank == 0 : rank + 1 == leaf.count()) {
        int bound = reverse ? leaf.low() : leaf.high();
        if (bound == Arena.NONE) {
          return false;
        }
        if (!moveToSibling(bound)) {
          seek(Blobs.bytes(arena, bound));
        }
      }
      rank += reverse ? -1 : 1;
      return end == null || reverse == (Blobs.compare(arena, key(), end, 0) >= 0);
    }

    /** False if the parent has no next leaf, or after a split not the one beyond that bound. */
    private boolean moveToSibling(int bound) {
      rankOfLeaf += reverse ? -1 : 1;
      if (rankOfLeaf < 0 || rankOfLeaf >= parent.count()) {
        return false;
      }
      leaf.moveTo(parent.slot(rankOfLeaf));
      rank = reverse ? leaf.count() : -1;
      return bound == (reverse ? leaf.high() : leaf.low());
    }

    /** The blob of the present key. */
    int key() {
      return leaf.slot(rank);
    }
  }
}
