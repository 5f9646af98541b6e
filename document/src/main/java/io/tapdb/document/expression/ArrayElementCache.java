// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Value;
import java.util.List;

/**
 * Finds elements of arrays by position. Each access scans the elements before it, so an array that
 * is accessed repeatedly, as in a loop over positions, is decoded into a list once.
 */
final class ArrayElementCache {
  private static final int FEW_ASKED = 4;
  private static final int SHORT_BYTES = 256;

  private static final class Asked {
    private Value array = Value.MISSING;
    private int times;
    private int size;
    private List<Value> elements;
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
    return oldest;
  }
}
