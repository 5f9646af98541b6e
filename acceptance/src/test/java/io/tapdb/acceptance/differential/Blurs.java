// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonNumber;
import org.bson.BsonString;
import org.bson.BsonValue;

/** Replacements of values that hide one kind of difference each, for a {@link Tolerance}. */
final class Blurs {
  private Blurs() {}

  static BsonValue lastDigits(BsonValue value) {
    return value.isDouble() || value.isDecimal128()
        ? new BsonString(
            String.format(
                Locale.ROOT, "%s %.11e", value.getBsonType(), ((BsonNumber) value).doubleValue()))
        : value;
  }

  /** Cuts only a decimal that was rounded. */
  static BsonValue lastDecimalDigits(BsonValue value) {
    return value.isDecimal128()
        ? new BsonString(Values.text(value).replaceFirst("([\\d.]{32})\\d+", "$1"))
        : value;
  }

  static BsonValue removalAlone(BsonValue description) {
    boolean removes = !description.asDocument().getArray("removedFields").isEmpty();
    return removes ? without("updatedFields").apply(description) : description;
  }

  /** The first parts of the paths that an event updates or removes. */
  static BsonValue changedFields(BsonValue description) {
    Stream<String> updated =
        description.asDocument().getDocument("updatedFields").keySet().stream();
    Stream<String> removed =
        description.asDocument().getArray("removedFields").stream()
            .map(path -> path.asString().getValue());
    return new BsonArray(
        Stream.concat(updated, removed)
            .map(path -> new BsonString(path.split("\\.")[0]))
            .distinct()
            .sorted()
            .toList());
  }

  static UnaryOperator<BsonValue> inField(String name, UnaryOperator<BsonValue> blur) {
    return value -> {
      if (value instanceof BsonDocument document) {
        document.computeIfPresent(name, (unused, field) -> blur.apply(field));
      }
      return value;
    };
  }

  static UnaryOperator<BsonValue> without(String... names) {
    return value -> {
      if (value instanceof BsonDocument document) {
        document.keySet().removeAll(Set.of(names));
      }
      return value;
    };
  }
}
