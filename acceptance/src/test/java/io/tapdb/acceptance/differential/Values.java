// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;

/** Prints and rewrites trees of the official driver, which shares no code with a node. */
final class Values {
  private static final JsonWriterSettings SHELL =
      JsonWriterSettings.builder().outputMode(JsonMode.SHELL).build();
  private static final Pattern PLAIN_NAME = Pattern.compile("[$_a-zA-Z]\\w*");

  private Values() {}

  /** Reads documents that are separated by commas. */
  static List<BsonDocument> parseAll(String text) {
    return BsonArray.parse("[" + text + "]").stream().map(BsonValue::asDocument).toList();
  }

  /** As typed in a shell. Unlike {@code equals}, the text tells the order of fields. */
  static String text(BsonValue value) {
    return switch (value.getBsonType()) {
      case DOCUMENT ->
          value.asDocument().entrySet().stream()
              .map(field -> name(field.getKey()) + ": " + text(field.getValue()))
              .collect(Collectors.joining(", ", "{", "}"));
      case ARRAY ->
          value.asArray().stream().map(Values::text).collect(Collectors.joining(", ", "[", "]"));
      case INT32 -> Integer.toString(value.asInt32().getValue());
      default -> {
        String field = new BsonDocument("", value).toJson(SHELL);
        yield field.substring(field.indexOf(' ') + 1, field.length() - 1);
      }
    };
  }

  private static String name(String name) {
    return PLAIN_NAME.matcher(name).matches() ? name : '"' + name + '"';
  }

  /** A copy in which every value is replaced, the inner ones first. */
  static BsonValue rewritten(BsonValue value, UnaryOperator<BsonValue> replacement) {
    if (value instanceof BsonDocument document) {
      BsonDocument copy = new BsonDocument();
      document.forEach((name, field) -> copy.put(name, rewritten(field, replacement)));
      return replacement.apply(copy);
    }
    if (value instanceof BsonArray array) {
      return replacement.apply(
          new BsonArray(array.stream().map(each -> rewritten(each, replacement)).toList()));
    }
    return replacement.apply(value);
  }

  /** A document with its fields in the order of their names; anything else as it is. */
  static BsonValue withSortedFields(BsonValue value) {
    if (!value.isDocument()) {
      return value;
    }
    BsonDocument sorted = new BsonDocument();
    sorted.putAll(new TreeMap<>(value.asDocument()));
    return sorted;
  }

  /** An array with its elements in the order of their texts; anything else as it is. */
  static BsonValue withSortedElements(BsonValue value) {
    return value instanceof BsonArray array
        ? new BsonArray(
            array.stream()
                .map(each -> Map.entry(text(each), each))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList())
        : value;
  }
}
