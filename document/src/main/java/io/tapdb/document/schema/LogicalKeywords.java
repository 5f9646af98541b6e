// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.schema;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import java.util.List;
import java.util.function.Function;

/** {@code allOf anyOf oneOf not enum}, which apply to values of all types. */
final class LogicalKeywords {
  /** Limits on how many of the schemas accept a value. */
  record Matching(List<Schema> schemas, int min, int max) implements Keyword {
    @Override
    public boolean accepts(Value value, Variables work) {
      int certain = 0;
      int possible = schemas.size();
      for (int i = 0; certain <= max && possible >= min; i++) {
        if (certain >= min && possible <= max) {
          return true;
        }
        if (schemas.get(i).accepts(value, work)) {
          certain++;
        } else {
          possible--;
        }
      }
      return false;
    }
  }

  record Enumerated(SortedValues values) implements Keyword {
    @Override
    public boolean accepts(Value value, Variables work) {
      return values.contains(value, work);
    }
  }

  private LogicalKeywords() {}

  static void parse(SchemaParser parser) {
    combination(parser, "allOf", schemas -> new Matching(schemas, schemas.size(), schemas.size()));
    combination(parser, "anyOf", schemas -> new Matching(schemas, 1, schemas.size()));
    combination(parser, "oneOf", schemas -> new Matching(schemas, 1, 1));
    parser.add("not", argument -> new Matching(List.of(parser.schema("not", argument)), 0, 0));
    parser.add("enum", argument -> enumerated(argument, parser));
  }

  private static void combination(
      SchemaParser parser, String keyword, Function<List<Schema>, Keyword> combined) {
    parser.add(
        keyword,
        argument -> {
          List<Schema> schemas = parser.schemas(keyword, argument);
          if (schemas.isEmpty()) {
            throw SchemaParser.error(ErrorCode.BAD_VALUE, keyword, "cannot have an empty array");
          }
          return combined.apply(schemas);
        });
  }

  private static Keyword enumerated(Value argument, SchemaParser parser) {
    Doc array = SchemaParser.typed("enum", argument, BsonTypes.ARRAY).doc();
    if (array.isEmpty()) {
      throw SchemaParser.malformed("enum", "cannot have an empty array");
    }
    SortedValues values = new SortedValues(array, parser.work());
    if (values.hasDuplicate()) {
      throw SchemaParser.malformed("enum", "has a duplicate value");
    }
    return new Enumerated(values);
  }
}
