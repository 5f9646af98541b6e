// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.List;

/**
 * Finds elements of arrays by position. Each access scans the elements before it, so an array that
 * is accessed repeatedly, as in a loop over positions, is decoded into a list once. One that is
 * searched repeatedly is sorted once.
 */
final class ArrayElementCache {
  private static final int FEW_ASKED = 4;
  private static final int FEW_SEARCHES = 32;
  private static final int SHORT_BYTES = 256;

  private static final class Asked {
    private Value array = Value.MISSING;
    private int times;
    private int size;
    private List<Value> elements;
    private int searches;
    private List<Value> sorted;
    private Collation sortedBy;
  }

  /** Several, as a loop may read several arrays in parallel. */
  private final Asked[] latest = {new Asked(), new Asked(), new Asked(), new Asked()};

  private int next;

  /** The element at this index, counted from the end when negative, or missing. */
  static Value at(Value array, int index, Variables variables) {
    if (array.length() <= SHORT_BYTES) {
      return ArrayAccess.at(array, index);
    }
    Asked asked = variables.elements().asked(array);
    if (++asked.times <= FEW_ASKED) {
      return ArrayAccess.at(array, index);
    }
    if (asked.elements == null) {
      asked.elements = ArrayBuilding.elements(array, variables);
    }
    int size = asked.elements.size();
    int place = index >= 0 ? index : size + index;
    return place >= 0 && place < size ? asked.elements.get(place) : Value.MISSING;
  }

  /** The elements in ascending order, once the array has been searched often; otherwise null. */
  static List<Value> sortedForSearch(Value array, Collation collation, Variables variables) {
    if (array.length() <= SHORT_BYTES) {
      return null;
    }
    Asked asked = variables.elements().asked(array);
    if (asked.sorted == null
        && ++asked.searches % FEW_SEARCHES == 0
        && variables.hasRoomForElements(array.doc().size())) {
      List<Value> sorted = ArrayBuilding.elements(array, variables);
      sorted.sort(variables.meter().counting(collation));
      asked.sorted = sorted;
      asked.sortedBy = collation;
    }
    return collation.equals(asked.sortedBy) ? asked.sorted : null;
  }

  /** The number of elements. */
  static int size(Value array, Variables variables) {
    if (array.length() <= SHORT_BYTES) {
      return array.doc().size();
    }
    Asked asked = variables.elements().asked(array);
    if (asked.size < 0) {
      asked.size = array.doc().size();
    }
    return asked.size;
  }

  private Asked asked(Value array) {
    for (Asked each : latest) {
      if (each.array.bytes() == array.bytes() && each.array.offset() == array.offset()) {
        return each;
      }
    }
    Asked oldest = latest[next++ % latest.length];
    oldest.array = array;
    oldest.times = 0;
    oldest.size = -1;
    oldest.elements = null;
    oldest.searches = 0;
    oldest.sorted = null;
    oldest.sortedBy = null;
    return oldest;
  }
}
