// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.driver.TapOptions;
import io.tapdb.driver.TapReadConcern;
import io.tapdb.driver.TapReadPreference;
import io.tapdb.driver.TapWriteConcern;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/**
 * Converts the options of a shell function for the driver. Unknown options are refused here, and
 * options that do not suit the operation by the driver.
 */
final class OptionReader {
  private OptionReader() {}

  /** All options except the concerns, which the driver sets on the collection. */
  static TapOptions read(BsonDocument options) {
    TapOptions all = new TapOptions();
    for (Map.Entry<String, BsonValue> option : options.entrySet()) {
      all = with(all, option.getKey(), option.getValue());
    }
    return all;
  }

  private static TapOptions with(TapOptions all, String name, BsonValue value) {
    return switch (name) {
      case "upsert" -> all.upsert(truth(name, value));
      case "ordered" -> all.ordered(truth(name, value));
      case "arrayFilters" -> all.arrayFilters(documents(name, value));
      case "hint" ->
          value.isString()
              ? all.hint(value.asString().getValue())
              : all.hint(document(name, value));
      case "collation" -> all.collation(document(name, value));
      case "sort" -> all.sort(document(name, value));
      case "projection", "fields" -> all.projection(document(name, value));
      case "let" -> all.let(document(name, value));
      case "skip" -> all.skip(number(name, value));
      case "limit" -> all.limit(number(name, value));
      case "maxTimeMS" -> all.maxTime(number(name, value), TimeUnit.MILLISECONDS);
      case "bypassDocumentValidation" -> all.bypassDocumentValidation(truth(name, value));
      case "returnDocument" -> all.returnNew(isAfter(value));
      case "returnNewDocument", "new" -> all.returnNew(truth(name, value));
      case "returnOriginal" -> all.returnNew(!truth(name, value));
      case "comment" -> all.field(name, value);
      case "writeConcern", "readConcern", "readPreference" -> all;
      default -> throw new IllegalArgumentException("There is no option '" + name + "'");
    };
  }

  private static boolean isAfter(BsonValue value) {
    String text = value.isString() ? value.asString().getValue() : value.toString();
    if (!text.equals("after") && !text.equals("before")) {
      throw new IllegalArgumentException("returnDocument must be 'before' or 'after', not " + text);
    }
    return text.equals("after");
  }

  static boolean truth(String name, BsonValue value) {
    if (!value.isBoolean()) {
      throw new IllegalArgumentException("The option '" + name + "' must be true or false");
    }
    return value.asBoolean().getValue();
  }

  static long number(String name, BsonValue value) {
    if (!value.isNumber()) {
      throw new IllegalArgumentException("The option '" + name + "' must be a number");
    }
    return value.asNumber().longValue();
  }

  static String text(String name, BsonValue value) {
    if (!value.isString()) {
      throw new IllegalArgumentException("The option '" + name + "' must be a string");
    }
    return value.asString().getValue();
  }

  static BsonDocument document(String name, BsonValue value) {
    if (!value.isDocument()) {
      throw new IllegalArgumentException("The option '" + name + "' must be a document");
    }
    return value.asDocument();
  }

  /** The documents in an array. */
  static List<BsonDocument> documents(String name, BsonValue value) {
    if (!value.isArray()) {
      throw new IllegalArgumentException("'" + name + "' must be an array of documents");
    }
    return value.asArray().stream().map(element -> document(name, element)).toList();
  }

  /** The write concern in the options, or null. */
  static TapWriteConcern writeConcern(BsonDocument options) {
    if (!options.containsKey("writeConcern")) {
      return null;
    }
    BsonDocument given = document("writeConcern", options.get("writeConcern"));
    TapWriteConcern concern = TapWriteConcern.SERVER_DEFAULT;
    BsonValue w = given.get("w");
    if (w != null) {
      concern =
          w.isString()
              ? TapWriteConcern.of(w.asString().getValue())
              : TapWriteConcern.of((int) number("w", w));
    }
    for (Map.Entry<String, BsonValue> field : given.entrySet()) {
      String name = field.getKey();
      concern =
          switch (name) {
            case "w" -> concern;
            case "j", "journal", "fsync" -> concern.withJournal(truth(name, field.getValue()));
            case "wtimeout", "wtimeoutMS" ->
                concern.withTimeoutMillis(number(name, field.getValue()));
            default -> throw new IllegalArgumentException("A write concern has no '" + name + "'");
          };
    }
    return concern;
  }

  /** A read preference, given as its mode or as {@code {mode, tags, maxStalenessSeconds}}. */
  static TapReadPreference readPreference(BsonValue value) {
    BsonValue mode = value.isDocument() ? value.asDocument().get("mode") : value;
    if (mode == null || !mode.isString()) {
      throw new IllegalArgumentException("A read preference has a mode, such as 'primary'");
    }
    TapReadPreference preference = TapReadPreference.of(mode.asString().getValue());
    BsonDocument given = value.isDocument() ? value.asDocument() : new BsonDocument();
    if (given.containsKey("tags")) {
      preference =
          preference.withTagSets(
              documents("tags", given.get("tags")).stream().map(OptionReader::tags).toList());
    }
    BsonValue staleness = given.get("maxStalenessSeconds");
    return staleness == null
        ? preference
        : preference.withMaxStalenessSeconds((int) number("maxStalenessSeconds", staleness));
  }

  private static Map<String, String> tags(BsonDocument set) {
    Map<String, String> tags = new LinkedHashMap<>();
    set.forEach((name, value) -> tags.put(name, text(name, value)));
    return tags;
  }

  /** The read concern in the options, given as its level or as {@code {level}}, or null. */
  static TapReadConcern readConcern(BsonDocument options) {
    if (!options.containsKey("readConcern")) {
      return null;
    }
    BsonValue given = options.get("readConcern");
    String level =
        text("readConcern", given.isDocument() ? given.asDocument().get("level", given) : given);
    return Arrays.stream(TapReadConcern.values())
        .filter(concern -> concern.level().equals(level))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("There is no read concern '" + level + "'"));
  }
}
