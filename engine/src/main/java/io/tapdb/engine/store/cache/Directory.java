// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.engine.store.KeyRange;
import io.tapdb.invariant.Invariant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The pages of one table in order of their ranges, which do not overlap. It is a copy-on-write
 * B-tree, so a reader takes no lock, and searches a few arrays of numbers where a skip list would
 * follow dozens of references.
 */
final class Directory {
  static final Directory EMPTY = new Directory(new Object[0], new long[0]);

  private static final Invariant DISJOINT = new Invariant("the pages of a table never overlap");
  private static final Invariant REACHABLE =
      new Invariant("a cached page is found in the directory of its table");

  private static final int MAX_CHILDREN = 64;

  /** Either pages or directories, of which none is empty. */
  private final Object[] children;

  /** The {@link Keys#head} of the low bound of each child. */
  private final long[] heads;

  private final byte[] low;

  private Directory(Object[] children, long[] heads) {
    this.children = children;
    this.heads = heads;
    this.low = children.length == 0 ? null : lowOf(children[0]);
  }

  private static byte[] lowOf(Object child) {
    return child instanceof Page page ? page.low : ((Directory) child).low;
  }

  boolean isEmpty() {
    return children.length == 0;
  }

  /** The number of children that begin before a bound, or at it if {@code orAt}. */
  private int rank(byte[] bound, boolean orAt) {
    long head = Keys.head(bound);
    int from = 0;
    int to = children.length;
    while (from < to) {
      int middle = (from + to) >>> 1;
      int order = Long.compareUnsigned(heads[middle], head);
      order = order != 0 ? order : Keys.compare(lowOf(children[middle]), bound);
      if (order < 0 || (order == 0 && orAt)) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    return from;
  }

  /** The last page that begins before a bound, or at it if {@code orAt}; or null. */
  private Page floor(byte[] bound, boolean orAt) {
    Object node = this;
    while (node instanceof Directory inner) {
      int rank = inner.rank(bound, orAt);
      node = rank == 0 ? null : inner.children[rank - 1];
    }
    return (Page) node;
  }

  /** The low bound of the first page after the {@link #floor}; null if there is none. */
  private byte[] nextLow(byte[] bound, boolean orAt) {
    byte[] next = null;
    Object node = this;
    while (node instanceof Directory inner) {
      int rank = inner.rank(bound, orAt);
      next = rank < inner.children.length ? lowOf(inner.children[rank]) : next;
      node = rank == 0 ? null : inner.children[rank - 1];
    }
    return next;
  }

  /** The page with a key or, in reverse, with the keys just before a bound; or null. */
  Page at(byte[] position, boolean reverse) {
    Page page = floor(position, !reverse);
    return page != null && Keys.compare(position, page.high) < (reverse ? 1 : 0) ? page : null;
  }

  /** The page with a key, or else the next one; or null. */
  Page ceiling(byte[] key) {
    Page page = at(key, false);
    byte[] next = page == null ? nextLow(key, true) : null;
    return next == null ? page : at(next, false);
  }

  /** The range between two pages around a position {@link #at} which there is none. */
  KeyRange gapAt(byte[] position, boolean reverse) {
    Page before = floor(position, !reverse);
    return new KeyRange(before == null ? Keys.LEAST : before.high, nextLow(position, !reverse));
  }

  boolean overlaps(KeyRange range) {
    Page last = floor(range.high(), false);
    return last != null && Keys.compare(last.high, range.low()) > 0;
  }

  /** Its pages in key order. */
  List<Page> pages() {
    List<Page> all = new ArrayList<>();
    addPagesTo(all);
    return all;
  }

  private void addPagesTo(List<Page> all) {
    for (Object child : children) {
      if (child instanceof Directory inner) {
        inner.addPagesTo(all);
      } else {
        all.add((Page) child);
      }
    }
  }

  /** A copy with one more page, which overlaps no other. */
  Directory with(Page page) {
    checkEndsBy(floor(page.low, true), page.low);
    checkEndsBy(page, nextLow(page.low, true));
    Directory[] parts = added(page);
    return parts.length == 1 ? parts[0] : EMPTY.spliced(0, 0, parts);
  }

  /** What takes the place of this node: itself with the page, or the halves of that. */
  private Directory[] added(Page page) {
    int rank = rank(page.low, true);
    int index = Math.max(0, rank - 1);
    Directory all =
        !isEmpty() && children[index] instanceof Directory inner
            ? spliced(index, index + 1, inner.added(page))
            : spliced(rank, rank, new Object[] {page});
    int size = all.children.length;
    return size <= MAX_CHILDREN
        ? new Directory[] {all}
        : new Directory[] {all.spliced(size / 2, size), all.spliced(0, size / 2)};
  }

  /**
   * A copy without one of its pages. Small nodes are not merged, since the cache soon fills them.
   */
  Directory without(Page page) {
    if (Invariant.THOROUGH) {
      checkReachable(page);
    }
    int index = rank(page.low, true) - 1;
    Directory rest = children[index] instanceof Directory inner ? inner.without(page) : EMPTY;
    return rest.isEmpty()
        ? spliced(index, index + 1)
        : spliced(index, index + 1, new Object[] {rest});
  }

  private Directory spliced(int from, int to) {
    return spliced(from, to, EMPTY.children);
  }

  /** A copy with other children in place of those from one index to before another. */
  private Directory spliced(int from, int to, Object[] others) {
    int after = from + others.length;
    Object[] newChildren = Arrays.copyOf(children, after + children.length - to);
    long[] newHeads = Arrays.copyOf(heads, newChildren.length);
    System.arraycopy(children, to, newChildren, after, children.length - to);
    System.arraycopy(heads, to, newHeads, after, children.length - to);
    for (int i = 0; i < others.length; i++) {
      newChildren[from + i] = others[i];
      newHeads[from + i] = Keys.head(lowOf(others[i]));
    }
    return new Directory(newChildren, newHeads);
  }

  /** Checks that every page can be found, and ends before the next one begins. */
  void checkInvariants() {
    Page previous = null;
    for (Page page : pages()) {
      checkEndsBy(previous, page.low);
      checkReachable(page);
      previous = page;
    }
  }

  private static void checkEndsBy(Page page, byte[] nextLow) {
    if (page != null && Keys.compare(page.high, nextLow) > 0) {
      throw DISJOINT.violated("that %s ends after the next page begins", page);
    }
  }

  private void checkReachable(Page page) {
    Page found = at(page.low, false);
    if (found != page) {
      throw REACHABLE.violated("%s in place of %s", found, page);
    }
  }
}
