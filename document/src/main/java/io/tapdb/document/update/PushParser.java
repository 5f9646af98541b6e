// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.sort.ElementOrder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The parser of {@code $push} with {@code $each} and other modifiers. */
final class PushParser {
  static final String EACH = "$each";

  private static final Set<String> CLAUSES = Set.of(EACH, "$slice", "$sort", "$position");

  private PushParser() {}

  static Modifier parse(Operand operand) {
    Map<String, Value> given = new HashMap<>();
    FieldCursor clause = operand.value().doc().fields();
    while (clause.next()) {
      if (!CLAUSES.contains(clause.name())) {
        throw Operand.bad("Unrecognized clause in $push: " + clause.name());
      }
      if (given.put(clause.name(), clause.value()) != null) {
        throw Operand.bad("Only one " + clause.name() + " is supported.");
      }
    }
    Value each = given.get(EACH);
    if (!each.isArray()) {
      throw Operand.bad(
          "The argument to $each in $push must be an array but it was of type: "
              + BsonTypes.name(each.type()));
    }
    Push.Clauses clauses =
        new Push.Clauses(
            whole(given.get("$position"), "$position"),
            sort(
                given.get("$sort"),
                operand.options().order(),
                operand.options().language().operation().meter()),
            whole(given.get("$slice"), "$slice"));
    return new Push(each.doc().values(), clauses);
  }

  private static Long whole(Value value, String clause) {
    if (value == null) {
      return null;
    }
    if (!value.isNumber() || !Numbers.isIntegral(value)) {
      throw Operand.bad(
          "The value for "
              + clause
              + " must be an integer value but was given type: "
              + BsonTypes.name(value.type()));
    }
    return Numbers.toLong(value);
  }

  private static Comparator<Value> sort(Value sort, Comparator<Value> order, WorkMeter meter) {
    if (sort == null) {
      return null;
    }
    if (sort.isNumber()) {
      return ElementOrder.directed(order, sort, ErrorCode.BAD_VALUE);
    }
    if (!sort.isDocument()) {
      throw Operand.bad(
          "The $sort is invalid: use 1/-1 to sort the whole element, "
              + "or {field:1/-1} to sort embedded fields");
    }
    return ElementOrder.byFields(sort.doc(), order, meter, ErrorCode.BAD_VALUE);
  }
}
