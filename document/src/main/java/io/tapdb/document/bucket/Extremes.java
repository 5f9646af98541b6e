// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The minimum and maximum of a column, by which MongoDB skips buckets. For documents and arrays
 * they are taken field by field, and they hold only if each field keeps its kind of type.
 */
final class Extremes {
  private final Map<String, Extremes> fields;
  private Value min;
  private Value max;

  /** For values like this one, which has yet to be added. */
  Extremes(Value first) {
    min = first;
    max = first;
    fields = isNested(first) ? new LinkedHashMap<>() : Map.of();
  }

  /** How many values there are in this one, itself included. */
  static long countIn(Value value) {
    long count = 1;
    if (isNested(value)) {
      for (FieldCursor field = value.doc().fields(); field.next(); ) {
        count += countIn(field.value());
      }
    }
    return count;
  }

  boolean admits(Value value) {
    if (!isOfKind(value)) {
      return false;
    }
    if (isNested(value)) {
      for (FieldCursor field = value.doc().fields(); field.next(); ) {
        Extremes known = fields.get(field.name());
        if (known != null && !known.admits(field.value())) {
          return false;
        }
      }
    }
    return true;
  }

  void add(Value value, Comparator<Value> order) {
    if (!isOfKind(value)) {
      // a name that occurs twice in one document; queries see the first
      return;
    }
    if (isNested(value)) {
      for (FieldCursor field = value.doc().fields(); field.next(); ) {
        Value inner = field.value();
        fields.computeIfAbsent(field.name(), name -> new Extremes(inner)).add(inner, order);
      }
    } else if (order.compare(value, max) > 0) {
      max = value;
    } else if (order.compare(value, min) < 0) {
      min = value;
    }
  }

  Value min() {
    return isNested(min) ? ofFields(Extremes::min) : min;
  }

  Value max() {
    return isNested(max) ? ofFields(Extremes::max) : max;
  }

  private Value ofFields(Function<Extremes, Value> extreme) {
    DocWriter writer = new DocWriter();
    fields.forEach((name, field) -> writer.put(name, extreme.apply(field)));
    return Value.of(writer.build()).withType(min.type());
  }

  private boolean isOfKind(Value value) {
    return BsonTypes.rank(value.type()) == BsonTypes.rank(min.type());
  }

  private static boolean isNested(Value value) {
    return value.isDocument() || value.isArray();
  }
}
