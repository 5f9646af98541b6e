// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Truth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The registry of the operators that test values at a path. */
final class LeafOperators {
  /** Creates the test of an operator, or null when a sibling operator handles it. */
  interface Parser {
    /**
     * Parses {@code $operator: argument}.
     *
     * @param siblings the document that contains the operator
     */
    ValueMatcher parse(Value argument, Doc siblings, FilterParser parser);
  }

  static final Map<String, Parser> BY_NAME = all();

  private LeafOperators() {}

  private static Map<String, Parser> all() {
    Map<String, Parser> operators = new HashMap<>();
    operators.put("$eq", (argument, siblings, parser) -> equality(argument, parser));
    operators.put("$ne", (argument, siblings, parser) -> inequality(argument, parser));
    for (Comparison.Side side : Comparison.Side.values()) {
      operators.put(
          side.operator(), (argument, siblings, parser) -> comparison(side, argument, parser));
    }
    operators.put("$in", (argument, siblings, parser) -> list("$in", argument, parser));
    operators.put(
        "$nin", (argument, siblings, parser) -> new NotMatcher(list("$nin", argument, parser)));
    operators.put("$not", (argument, siblings, parser) -> not(argument, parser));
    operators.put("$exists", (argument, siblings, parser) -> exists(argument));
    operators.put("$size", (argument, siblings, parser) -> size(argument));
    operators.put("$type", (argument, siblings, parser) -> TypeArguments.parse(argument));
    operators.put("$mod", (argument, siblings, parser) -> ModuloArguments.parse(argument));
    operators.put("$regex", RegexArguments::regex);
    operators.put("$options", RegexArguments::options);
    operators.put("$all", (argument, siblings, parser) -> ArrayArguments.all(argument, parser));
    operators.put(
        "$elemMatch", (argument, siblings, parser) -> ArrayArguments.elemMatch(argument, parser));
    for (BitMatcher.Kind kind : BitMatcher.Kind.values()) {
      operators.put(
          kind.operator(),
          (argument, siblings, parser) -> BitArguments.parse(kind, argument, parser.meter()));
    }
    operators.put(
        "$geoWithin", (argument, siblings, parser) -> GeoMatcher.within(argument, parser));
    operators.put("$within", (argument, siblings, parser) -> GeoMatcher.within(argument, parser));
    operators.put(
        "$geoIntersects", (argument, siblings, parser) -> GeoMatcher.intersects(argument, parser));
    for (String name : NearFilter.NAMES) {
      operators.put(name, (argument, siblings, parser) -> refuse(name + " must be top-level expr"));
    }
    operators.put(
        "$where", (argument, siblings, parser) -> refuse("$where cannot be applied to a field"));
    return Map.copyOf(operators);
  }

  static TapdbException bad(String message) {
    return new TapdbException(ErrorCode.BAD_VALUE, message);
  }

  private static ValueMatcher refuse(String reason) {
    throw bad(reason);
  }

  static ValueMatcher equality(Value argument, FilterParser parser) {
    requireDefined(argument);
    return new Equality(argument, parser);
  }

  private static void requireDefined(Value argument) {
    if (argument.type() == BsonTypes.UNDEFINED) {
      throw bad("cannot compare to undefined");
    }
  }

  private static ValueMatcher inequality(Value argument, FilterParser parser) {
    if (argument.type() == BsonTypes.REGEX) {
      throw bad("Can't have regex as arg to $ne.");
    }
    return new NotMatcher(equality(argument, parser));
  }

  private static ValueMatcher comparison(
      Comparison.Side side, Value argument, FilterParser parser) {
    if (argument.type() == BsonTypes.REGEX) {
      throw bad("Can't have RegEx as arg to " + side.operator() + ".");
    }
    requireDefined(argument);
    return new Comparison(side, argument, parser);
  }

  private static ValueMatcher list(String name, Value argument, FilterParser parser) {
    if (!argument.isArray()) {
      throw bad(name + " needs an array");
    }
    List<Value> values = new ArrayList<>();
    List<RegexMatcher> patterns = new ArrayList<>();
    FieldCursor element = argument.doc().fields();
    while (element.next()) {
      Value value = element.value();
      parser.meter().pass(value.length());
      if (FilterParser.isOperators(value)) {
        throw bad("cannot nest $ under " + name);
      }
      requireDefined(value);
      if (value.type() == BsonTypes.REGEX) {
        patterns.add(RegexArguments.literal(value, parser));
      } else {
        values.add(value);
      }
    }
    return values.size() == 1 && patterns.isEmpty()
        ? new Equality(values.getFirst(), parser)
        : new InList(argument, values, patterns, parser);
  }

  private static ValueMatcher not(Value argument, FilterParser parser) {
    if (argument.type() == BsonTypes.REGEX) {
      return new NotMatcher(RegexArguments.literal(argument, parser));
    }
    if (!argument.isDocument()) {
      throw bad("$not needs a regex or a document");
    }
    if (argument.doc().isEmpty()) {
      throw bad("$not cannot be empty");
    }
    return new NotMatcher(parser.operators(argument.doc()));
  }

  private static ValueMatcher exists(Value argument) {
    Exists exists = new Exists();
    return Truth.of(argument) ? exists : new NotMatcher(exists);
  }

  private static ValueMatcher size(Value argument) {
    if (!argument.isNumber() || !Numbers.isIntegral(argument)) {
      throw bad("Failed to parse $size. Expected an integer: $size: " + argument);
    }
    long size = Numbers.toLong(argument);
    if (size < 0) {
      throw bad("Failed to parse $size. Expected a non-negative number in: $size: " + argument);
    }
    return new SizeMatcher((int) Math.min(size, Integer.MAX_VALUE));
  }
}
