// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.schema;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;

/** A limit on the code points of a string, the elements of an array or the fields of a document. */
record SizeLimit(byte type, long min, long max) implements Keyword {
  static void parse(SchemaParser parser) {
    pair(parser, "minLength", "maxLength", BsonTypes.STRING);
    pair(parser, "minItems", "maxItems", BsonTypes.ARRAY);
    pair(parser, "minProperties", "maxProperties", BsonTypes.DOCUMENT);
  }

  private static void pair(SchemaParser parser, String min, String max, byte type) {
    parser.add(min, argument -> new SizeLimit(type, count(min, argument), Long.MAX_VALUE));
    parser.add(max, argument -> new SizeLimit(type, 0, count(max, argument)));
  }

  private static long count(String keyword, Value argument) {
    if (!argument.isNumber() || !Numbers.isIntegral(argument) || Numbers.toLong(argument) < 0) {
      throw SchemaParser.malformed(keyword, "must be a whole number that is not negative");
    }
    return Numbers.toLong(argument);
  }

  @Override
  public boolean accepts(Value value, Variables work) {
    if (value.type() != type) {
      return true;
    }
    long size = value.isString() ? value.string().codePoints().count() : value.doc().size();
    return size >= min && size <= max;
  }
}
