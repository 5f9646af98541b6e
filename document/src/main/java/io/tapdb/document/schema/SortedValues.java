// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.schema;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The elements of an array with the equality of JSON, which ignores the order of fields. */
final class SortedValues {
  private static final int ELEMENT_BYTES = 8;

  private final List<Value> values = new ArrayList<>();

  SortedValues(Doc array, Variables work) {
    FieldCursor element = array.fields();
    while (element.next()) {
      work.holdInBuffer(ELEMENT_BYTES + element.elementEnd() - element.elementStart());
      values.add(withSortedFields(element.value(), work));
    }
    values.sort(work.meter().counting(BsonOrder.COMPARATOR));
  }

  boolean contains(Value value, Variables work) {
    return Collections.binarySearch(values, withSortedFields(value, work), BsonOrder.COMPARATOR)
        >= 0;
  }

  boolean hasDuplicate() {
    return !duplicate().isMissing();
  }

  /** A value that occurs more than once; missing if there is none. */
  Value duplicate() {
    return IntStream.range(1, values.size())
        .filter(i -> BsonOrder.equal(values.get(i - 1), values.get(i)))
        .mapToObj(values::get)
        .findFirst()
        .orElse(Value.MISSING);
  }

  private static Value withSortedFields(Value value, Variables work) {
    work.countBytes(1L + value.length());
    if (!value.isDocument() && !value.isArray()) {
      return value;
    }
    List<Map.Entry<String, Value>> fields = new ArrayList<>();
    FieldCursor field = value.doc().fields();
    while (field.next()) {
      // elements need no names, and so keep their order
      fields.add(
          Map.entry(value.isArray() ? "" : field.name(), withSortedFields(field.value(), work)));
    }
    fields.sort(counting(Map.Entry.<String, Value>comparingByKey(), work));
    DocWriter sorted = new DocWriter(value.length());
    fields.forEach(entry -> sorted.put(entry.getKey(), entry.getValue()));
    return Value.of(sorted.build()).withType(value.type());
  }

  private static <T> Comparator<T> counting(Comparator<T> order, Variables work) {
    return (a, b) -> {
      work.countStep();
      return order.compare(a, b);
    };
  }
}
