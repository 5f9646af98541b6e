// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.sort;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The order of an array's elements in {@code $sortArray} and {@code $push}. Unlike a {@link
 * SortPattern} it compares an array in a field as a whole, and a path enters arrays only by
 * position.
 */
public final class ElementOrder {
  private ElementOrder() {}

  /**
   * The order by the fields of a pattern.
   *
   * @param invalid the code for a pattern that is malformed
   */
  public static Comparator<Value> byFields(
      Doc pattern, Comparator<Value> order, WorkMeter meter, AnyErrorCode invalid) {
    List<Comparator<Value>> all = new ArrayList<>();
    FieldCursor field = pattern.fields();
    while (field.next()) {
      FieldPath path = checked(field.name(), invalid);
      all.add(
          Comparator.comparing(
              element -> at(path, element, meter),
              meter.counting(directed(order, field.value(), invalid))));
    }
    if (all.isEmpty()) {
      throw new TapdbException(
          invalid, "The $sort pattern is empty when it should be a set of fields.");
    }
    // a chain of thenComparing would recurse once for each field
    return (a, b) -> {
      int result = 0;
      for (int i = 0; result == 0 && i < all.size(); i++) {
        result = all.get(i).compare(a, b);
      }
      return result;
    };
  }

  /** The order itself for 1, and its reverse for -1. */
  public static Comparator<Value> directed(
      Comparator<Value> order, Value direction, AnyErrorCode invalid) {
    double sign = direction.isNumber() ? Numbers.toDouble(direction) : 0;
    if (sign != 1 && sign != -1) {
      throw new TapdbException(invalid, "The $sort element value must be either 1 or -1");
    }
    return sign > 0 ? order : order.reversed();
  }

  private static FieldPath checked(String path, AnyErrorCode invalid) {
    if (path.isEmpty()) {
      throw new TapdbException(invalid, "The $sort field cannot be empty");
    }
    FieldPath split = FieldPath.of(path);
    if (split.hasEmptyPart()) {
      throw new TapdbException(
          invalid, "The $sort field is a dotted field but has an empty part: " + path);
    }
    return split;
  }

  private static Value at(FieldPath path, Value element, WorkMeter meter) {
    Value value = element.isDocument() ? element : Value.NULL;
    for (int i = 0; i < path.size(); i++) {
      if (!value.isDocument() && !value.isArray()) {
        return Value.NULL;
      }
      value = meter.field(value.doc(), path.part(i));
    }
    return value.isMissing() ? Value.NULL : value;
  }
}
