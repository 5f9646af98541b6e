// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

/**
 * The index of the array element that matched, for the positional operator {@code $}. In nested
 * arrays it is the index in the outermost one. If several conditions match elements, their {@link
 * Precedence} decides.
 */
public final class ArrayPosition {
  private int index = -1;

  /** The index, or -1 when no array was involved. */
  public int index() {
    return index;
  }

  void set(int matched) {
    index = matched;
  }
}
