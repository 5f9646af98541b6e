// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Finds the fields of one wide document by binary search. It is sorted, not hashed, so that no
 * choice of names makes it slow. Immutable.
 */
public final class FieldIndex {
  /** The most memory for each field, which is needed while they are sorted. */
  public static final int BYTES_PER_FIELD = 32;

  private final byte[] bytes;

  /** Where the names start, in their order; equal names are in the order of the document. */
  private final int[] names;

  public FieldIndex(Doc document) {
    this.bytes = document.bytes();
    Integer[] starts = new Integer[document.size()];
    FieldCursor field = document.fields();
    for (int i = 0; field.next(); i++) {
      starts[i] = field.nameStart();
    }
    Arrays.sort(starts, (one, other) -> compare(one, bytes, other, Doc.cstringEnd(bytes, other)));
    this.names = Arrays.stream(starts).mapToInt(Integer::intValue).toArray();
  }

  private int compare(int name, byte[] other, int from, int to) {
    return Arrays.compare(bytes, name, Doc.cstringEnd(bytes, name), other, from, to);
  }

  /** The same as {@link Doc#get(String)}. */
  public Value get(String name) {
    byte[] wanted = name.getBytes(StandardCharsets.UTF_8);
    int low = 0;
    int high = names.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compare(names[middle], wanted, 0, wanted.length) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    if (low == names.length || compare(names[low], wanted, 0, wanted.length) != 0) {
      return Value.MISSING;
    }
    byte type = bytes[names[low] - 1];
    int start = names[low] + wanted.length + 1;
    return new Value(type, bytes, start, FieldCursor.sizeOf(type, bytes, start));
  }
}
