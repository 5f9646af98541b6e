// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.QueryMemory;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * A set of record ids, such as those that a plan has met. As in a Roaring bitmap, the ids are kept
 * in pages of neighbours: a small hash table while a page has few, and then a bitmap. Since record
 * ids are consecutive, no set takes much more than one bit for each record of its collection.
 */
public final class RecordIdSet {
  private static final int PAGE_BITS = 15;
  private static final int PAGE_IDS = 1 << PAGE_BITS;

  /** A page without its cells: two objects, and its share of the directory. */
  private static final int PAGE_BYTES = 64;

  private final QueryMemory.Part memory;

  /** A hash table by their numbers. */
  private Page[] pages = new Page[8];

  private int pageCount;
  private long bytes;

  /** An empty set that adds its growth to that memory. */
  public RecordIdSet(QueryMemory.Part memory) {
    this.memory = memory;
  }

  /** Adds an id; false if it was already there. */
  public boolean add(long recordId) {
    long number = recordId >>> PAGE_BITS;
    Page page = pages[slotOf(number)];
    if (page == null) {
      page = addPage(number);
    } else if (page.isFull()) {
      charge(page.cellBytes());
      page.grow();
    }
    return page.add(offsetOf(recordId));
  }

  public boolean contains(long recordId) {
    Page page = pages[slotOf(recordId >>> PAGE_BITS)];
    return page != null && page.contains(offsetOf(recordId));
  }

  /** Gives the ids in ascending order, and then 0. None may be added meanwhile. */
  public LongSupplier ascending() {
    Page[] inOrder =
        Arrays.stream(pages)
            .filter(Objects::nonNull)
            .sorted(Comparator.comparingLong(page -> page.number))
            .toArray(Page[]::new);
    return new LongSupplier() {
      private int at;
      private int offset = -1;

      @Override
      public long getAsLong() {
        for (; at < inOrder.length; at++) {
          offset = inOrder[at].after(offset);
          if (offset >= 0) {
            return (inOrder[at].number << PAGE_BITS) | offset;
          }
        }
        return 0;
      }
    };
  }

  public long heldBytes() {
    return bytes;
  }

  private static int offsetOf(long recordId) {
    return (int) recordId & (PAGE_IDS - 1);
  }

  /** The slot that holds the page, or the free one for it. */
  private int slotOf(long number) {
    int mask = pages.length - 1;
    int slot = (int) ((number * 0x9E3779B97F4A7C15L) >>> 32) & mask;
    while (pages[slot] != null && pages[slot].number != number) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private Page addPage(long number) {
    Page page = new Page(number);
    charge(PAGE_BYTES + page.cellBytes());
    if (++pageCount * 2 > pages.length) {
      Page[] before = pages;
      pages = new Page[2 * before.length];
      for (Page each : before) {
        if (each != null) {
          pages[slotOf(each.number)] = each;
        }
      }
    }
    pages[slotOf(number)] = page;
    return page;
  }

  private void charge(int more) {
    memory.add(more);
    bytes += more;
  }

  /** The ids that differ only in their last bits, their offsets. */
  private static final class Page {
    /** A table that has grown to so many cells is a bitmap instead. */
    private static final int BITMAP_CELLS = PAGE_IDS / Character.SIZE;

    private final long number;

    /** In a table each is an offset plus one, or 0 if it is free. */
    private char[] cells = new char[4];

    /** The offsets in a table. */
    private int count;

    Page(long number) {
      this.number = number;
    }

    int cellBytes() {
      return cells.length * Character.BYTES;
    }

    boolean isFull() {
      return count * 2 == cells.length;
    }

    private boolean isBitmap() {
      return cells.length == BITMAP_CELLS;
    }

    boolean contains(int offset) {
      return isBitmap()
          ? (cells[offset / Character.SIZE] & bitOf(offset)) != 0
          : cells[cellOf(offset)] != 0;
    }

    boolean add(int offset) {
      if (isBitmap()) {
        char before = cells[offset / Character.SIZE];
        cells[offset / Character.SIZE] = (char) (before | bitOf(offset));
        return (before & bitOf(offset)) == 0;
      }
      int cell = cellOf(offset);
      boolean isNew = cells[cell] == 0;
      cells[cell] = (char) (offset + 1);
      count += isNew ? 1 : 0;
      return isNew;
    }

    /** Doubles the cells of a table. */
    void grow() {
      char[] before = cells;
      cells = new char[2 * before.length];
      count = 0;
      for (char cell : before) {
        if (cell != 0) {
          add(cell - 1);
        }
      }
    }

    /** The least offset after that one, or -1. */
    int after(int offset) {
      int least = PAGE_IDS;
      if (isBitmap()) {
        least = offset + 1;
        while (least < PAGE_IDS && !contains(least)) {
          least++;
        }
      } else {
        for (char cell : cells) {
          least = cell - 1 > offset ? Math.min(least, cell - 1) : least;
        }
      }
      return least == PAGE_IDS ? -1 : least;
    }

    private static int bitOf(int offset) {
      return 1 << (offset % Character.SIZE);
    }

    /** The cell of a table that holds the offset, or the free one for it. */
    private int cellOf(int offset) {
      int mask = cells.length - 1;
      int cell = (offset * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(mask);
      while (cells[cell] != 0 && cells[cell] != offset + 1) {
        cell = (cell + 1) & mask;
      }
      return cell;
    }
  }
}
