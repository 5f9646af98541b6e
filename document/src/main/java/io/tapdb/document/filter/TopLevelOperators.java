// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The registry of top-level operators, which take the place of a field name. */
final class TopLevelOperators {
  /** Creates the filter of an operator, or null when it has no effect. */
  interface Parser {
    Filter parse(Value argument, FilterParser parser);
  }

  static final Map<String, Parser> BY_NAME = all();

  private TopLevelOperators() {}

  private static Map<String, Parser> all() {
    Map<String, Parser> operators = new HashMap<>();
    operators.put(
        "$and",
        (argument, parser) -> LogicalFilter.and(filters("$and", argument, parser), parser.meter()));
    operators.put("$or", TopLevelOperators::or);
    operators.put(
        "$nor", (argument, parser) -> new Nor(filters("$nor", argument, parser), parser.meter()));
    operators.put("$expr", TopLevelOperators::expression);
    operators.put("$jsonSchema", SchemaFilter::parse);
    operators.put("$sampleRate", SampleRate::parse);
    operators.put("$text", TextFilter::parse);
    operators.put("$comment", (argument, parser) -> null);
    operators.put("$alwaysTrue", (argument, parser) -> always("$alwaysTrue", argument));
    operators.put("$alwaysFalse", (argument, parser) -> always("$alwaysFalse", argument));
    operators.put("$where", WhereFilter::parse);
    for (String name : new String[] {"$ref", "$id", "$db"}) {
      operators.put(name, (argument, parser) -> reference(name, argument, parser));
    }
    return Map.copyOf(operators);
  }

  private static Filter or(Value argument, FilterParser parser) {
    return ListedOr.of(filters("$or", argument, parser), parser);
  }

  private static List<Filter> filters(String name, Value argument, FilterParser parser) {
    if (!argument.isArray()) {
      throw new TapdbException(ErrorCode.BAD_VALUE, name + " must be an array");
    }
    FilterParser inside = parser.deeper();
    List<Filter> filters = new ArrayList<>();
    FieldCursor element = argument.doc().fields();
    while (element.next()) {
      if (!element.value().isDocument()) {
        throw new TapdbException(
            ErrorCode.BAD_VALUE, "$or/$and/$nor entries need to be full objects");
      }
      parser.meter().pass(0);
      filters.add(inside.document(element.value().doc()));
    }
    if (filters.isEmpty()) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "$and/$or/$nor must be a nonempty array");
    }
    return filters;
  }

  private static Filter expression(Value argument, FilterParser parser) {
    if (parser.isInElement()) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "$expr can only be applied to the top-level document");
    }
    ExpressionFilter filter = new ExpressionFilter(argument, parser.context(), parser.randomness());
    if (filter.readsMetadata() && parser.isForStored()) {
      throw new TapdbException(
          QueryErrorCode.META_NOT_AVAILABLE,
          "$meta is not available in the filter of a query or write; use the $match of a pipeline");
    }
    return filter;
  }

  private static Filter always(String name, Value argument) {
    boolean one =
        argument.isNumber() && Numbers.isIntegral(argument) && Numbers.toLong(argument) == 1;
    if (!one) {
      throw new TapdbException(ErrorCode.FAILED_TO_PARSE, name + " must be an integer value of 1");
    }
    return name.equals("$alwaysTrue") ? Always.TRUE : Always.FALSE;
  }

  /** A field of a DBRef, whose name starts with a dollar sign. */
  private static Filter reference(String name, Value argument, FilterParser parser) {
    return new PathFilter(
        FieldPath.of(name), LeafOperators.equality(argument, parser), false, parser.meter());
  }
}
