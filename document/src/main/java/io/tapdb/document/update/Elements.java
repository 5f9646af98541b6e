// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Nesting;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.function.Predicate;

/** Functions on the elements of an array value. */
final class Elements {
  private Elements() {}

  /** The nesting depth of an array with these elements. */
  static int nesting(List<Value> elements) {
    int deepest = 0;
    for (Value element : elements) {
      deepest = Math.max(deepest, Nesting.of(element));
    }
    return deepest + 1;
  }

  /** The array without the elements that meet the condition; the same value if there are none. */
  static Value without(Value array, Predicate<Value> condition) {
    DocWriter kept = DocWriter.array(array.length(), 0);
    boolean all = true;
    FieldCursor element = array.doc().fields();
    while (element.next()) {
      Value value = element.value();
      if (condition.test(value)) {
        all = false;
      } else {
        kept.add(value);
      }
    }
    return all ? array : kept.buildArray();
  }
}
