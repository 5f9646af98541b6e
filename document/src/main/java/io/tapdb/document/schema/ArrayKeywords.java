// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.schema;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import java.util.List;

/** {@code items}, {@code additionalItems} and {@code uniqueItems}. */
final class ArrayKeywords {
  /** One schema for all elements from a position on; null if there must be none. */
  record ItemsFrom(int start, Schema schema) implements Keyword {
    @Override
    public boolean accepts(Value value, Variables work) {
      FieldCursor element = elements(value);
      for (int i = 0; element.next(); i++) {
        if (i >= start && (schema == null || !schema.accepts(element.value(), work))) {
          return false;
        }
      }
      return true;
    }
  }

  /** A schema for each of the first positions. */
  record Tuple(List<Schema> schemas) implements Keyword {
    @Override
    public boolean accepts(Value value, Variables work) {
      FieldCursor element = elements(value);
      for (int i = 0; i < schemas.size() && element.next(); i++) {
        if (!schemas.get(i).accepts(element.value(), work)) {
          return false;
        }
      }
      return true;
    }
  }

  record UniqueItems() implements Keyword {
    @Override
    public boolean accepts(Value value, Variables work) {
      work.enter();
      try {
        return !value.isArray() || !new SortedValues(value.doc(), work).hasDuplicate();
      } finally {
        work.leave();
      }
    }
  }

  private ArrayKeywords() {}

  static void parse(SchemaParser parser) {
    parser.add(
        "uniqueItems",
        argument ->
            SchemaParser.typed("uniqueItems", argument, BsonTypes.BOOLEAN).bool()
                ? new UniqueItems()
                : null);
    parser.add(
        "items",
        argument ->
            argument.isArray()
                ? new Tuple(parser.schemas("items", argument))
                : new ItemsFrom(0, parser.schema("items", argument)));
    parser.add(
        "additionalItems",
        argument -> {
          Schema schema = parser.additional("additionalItems", argument);
          Value items = parser.argument("items");
          return items.isArray() ? new ItemsFrom(items.doc().size(), schema) : null;
        });
  }

  private static FieldCursor elements(Value value) {
    return (value.isArray() ? value.doc() : Doc.EMPTY).fields();
  }
}
