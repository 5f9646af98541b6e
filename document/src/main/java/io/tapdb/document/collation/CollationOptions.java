// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.collation;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocEdits;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The fields of a collation's specification.
 *
 * @param values the options by name, each a string, a boolean or an integer; the locale decides
 *     those that are absent
 */
record CollationOptions(String locale, Map<String, Object> values) {
  static final String SIMPLE = "simple";

  /** What MongoDB records as the version, and so what its dumps contain. */
  private static final String MONGODB_VERSION = "57.1";

  /** Distributions build MongoDB with their own ICU, and their dumps name that one. */
  private static final Pattern ICU_VERSION = Pattern.compile("[1-9][0-9]\\.[0-9]");

  /** Collations that have another name in this version of ICU than in MongoDB's. */
  private static final Map<String, String> RENAMED =
      Map.of("sv@collation=standard", "sv@collation=traditional");

  private static final int MAX_STRENGTH = 5;

  static CollationOptions parse(Value spec) {
    require(spec.isDocument(), "", spec, "object");
    String locale = null;
    Map<String, Object> values = new LinkedHashMap<>();
    FieldCursor field = spec.doc().fields();
    while (field.next()) {
      if (field.value().isNullish() && !field.nameIs("backwards")) {
        continue;
      }
      switch (field.name()) {
        case "locale" -> locale = text("locale", field.value());
        case "version" -> checkVersion(text("version", field.value()));
        default -> values.put(field.name(), option(field.name(), field.value()));
      }
    }
    if (locale == null) {
      throw new TapdbException(
          ErrorCode.IDL_FAILED_TO_PARSE,
          "BSON field 'collation.locale' is missing but a required field");
    }
    return new CollationOptions(RENAMED.getOrDefault(locale, locale), values);
  }

  private static Object option(String name, Value value) {
    return switch (name) {
      case "caseLevel", "numericOrdering", "normalization", "backwards" -> flag(name, value);
      case "caseFirst" -> oneOf(name, value, List.of("upper", "lower", "off"));
      case "alternate" -> oneOf(name, value, List.of("non-ignorable", "shifted"));
      case "maxVariable" -> oneOf(name, value, List.of("punct", "space"));
      case "strength" -> strength(value);
      default ->
          throw new TapdbException(
              ErrorCode.IDL_UNKNOWN_FIELD,
              "BSON field 'collation." + name + "' is an unknown field.");
    };
  }

  private static boolean flag(String name, Value value) {
    require(value.type() == BsonTypes.BOOLEAN, "." + name, value, "bool");
    return value.bool();
  }

  private static String text(String name, Value value) {
    require(value.isString(), "." + name, value, "string");
    return value.string();
  }

  private static String oneOf(String name, Value value, List<String> allowed) {
    String text = text(name, value);
    if (!allowed.contains(text)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "collation." + name + " must be one of " + allowed + ", not " + value);
    }
    return text;
  }

  private static int strength(Value value) {
    require(value.isNumber(), ".strength", value, "int");
    long strength = Numbers.toOption(value);
    if (strength < 1 || strength > MAX_STRENGTH) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "collation.strength must be from 1 to 5, not " + value);
    }
    return (int) strength;
  }

  /** A stored specification as MongoDB would list it. */
  static Doc shown(Doc stored) {
    Doc shown = DocEdits.with(stored, "version", Value.of(MONGODB_VERSION));
    for (Map.Entry<String, String> renamed : RENAMED.entrySet()) {
      if (stored.get("locale").sameBytes(Value.of(renamed.getValue()))) {
        return DocEdits.with(shown, "locale", Value.of(renamed.getKey()));
      }
    }
    return shown;
  }

  private static void checkVersion(String version) {
    if (!ICU_VERSION.matcher(version).matches()) {
      throw new TapdbException(
          ErrorCode.INCOMPATIBLE_COLLATION_VERSION,
          "Requested collation version "
              + version
              + " but the only available collator version was "
              + Collation.VERSION);
    }
  }

  private static void require(boolean hasType, String path, Value value, String type) {
    if (!hasType) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH,
          String.format(
              Locale.ROOT,
              "BSON field 'collation%s' is the wrong type '%s', expected type '%s'",
              path,
              BsonTypes.name(value.type()),
              type));
    }
  }

  boolean isSimple() {
    return locale.equals(SIMPLE);
  }

  /** The specification, with the options in the order of {@link #values}. */
  Doc describe() {
    DocWriter spec = new DocWriter().put("locale", locale);
    values.forEach(
        (name, value) -> {
          switch (value) {
            case Boolean flag -> spec.put(name, flag.booleanValue());
            case Integer number -> spec.put(name, number.intValue());
            default -> spec.put(name, value.toString());
          }
        });
    return spec.put("version", Collation.VERSION).build();
  }
}
