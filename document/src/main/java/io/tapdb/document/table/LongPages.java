// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.table;

import java.util.Arrays;

/** Some longs for each of a growing number of items, all 0 at first. */
public final class LongPages {
  private static final int SHIFT = 10;
  private static final int PAGE_ITEMS = 1 << SHIFT;

  private final int width;
  private long[][] pages = {new long[0]};
  private int capacity;

  /** Has so many longs for each item. */
  public LongPages(int width) {
    this.width = width;
  }

  /** Makes room for so many items. */
  public LongPages reserve(int items) {
    if (items > capacity && capacity < PAGE_ITEMS) {
      capacity = Math.min(PAGE_ITEMS, Math.max(items, 2 * capacity));
      pages[0] = Arrays.copyOf(pages[0], capacity * width);
    }
    for (; items > capacity; capacity += PAGE_ITEMS) {
      if (capacity >>> SHIFT == pages.length) {
        pages = Arrays.copyOf(pages, 2 * pages.length);
      }
      pages[capacity >>> SHIFT] = new long[PAGE_ITEMS * width];
    }
    return this;
  }

  /** The array with the longs of an item, until the next {@link #reserve}. */
  public long[] page(int item) {
    return pages[item >>> SHIFT];
  }

  /** Where they begin in it. */
  public int offset(int item) {
    return (item & (PAGE_ITEMS - 1)) * width;
  }

  public long get(int item, int word) {
    return page(item)[offset(item) + word];
  }

  public void set(int item, int word, long value) {
    page(item)[offset(item) + word] = value;
  }
}
