// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.schema;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@code type} with the names of JSON, and {@code bsonType} with those of {@code $type}. */
final class TypeKeywords {
  private static final Map<String, Byte> JSON =
      Map.of(
          "object",
          BsonTypes.DOCUMENT,
          "array",
          BsonTypes.ARRAY,
          "string",
          BsonTypes.STRING,
          "boolean",
          BsonTypes.BOOLEAN,
          "null",
          BsonTypes.NULL);

  private static final Set<Byte> NUMBERS =
      Set.of(BsonTypes.INT32, BsonTypes.INT64, BsonTypes.DOUBLE, BsonTypes.DECIMAL128);

  record Type(Set<Byte> types) implements Keyword {
    @Override
    public boolean accepts(Value value, Variables work) {
      return types.contains(value.type());
    }

    /** Whether it is a single type, and not that of the value; all numbers count as one. */
    boolean isOneUnlike(Value value) {
      return (types.size() == 1 || types.equals(NUMBERS))
          && !(value.isNumber() ? NUMBERS.containsAll(types) : types.contains(value.type()));
    }
  }

  private TypeKeywords() {}

  static void parse(SchemaParser parser) {
    parser.notBoth("type", "bsonType");
    for (String keyword : List.of("type", "bsonType")) {
      parser.add(keyword, argument -> new Type(types(keyword, argument, parser)));
    }
  }

  /** The types for a name or an array of names. */
  static Set<Byte> types(String keyword, Value argument, SchemaParser parser) {
    if (!argument.isString() && !argument.isArray()) {
      throw SchemaParser.wrongType(keyword, "string or array", argument);
    }
    Set<String> names =
        argument.isString() ? Set.of(argument.string()) : parser.names(keyword, argument);
    Set<Byte> types = new HashSet<>();
    for (String name : names) {
      Byte type = keyword.equals("type") ? JSON.get(name) : BsonTypes.byName(name);
      if (type != null) {
        types.add(type);
      } else if (name.equals("number")) {
        types.addAll(NUMBERS);
      } else if (name.equals("integer")) {
        throw SchemaParser.malformed(
            keyword, "does not support 'integer': use the bsonType 'int' or 'long'");
      } else {
        throw SchemaParser.error(ErrorCode.BAD_VALUE, keyword, "names an unknown type: " + name);
      }
    }
    return Set.copyOf(types);
  }
}
