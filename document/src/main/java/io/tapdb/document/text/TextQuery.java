// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.text;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.Locale;
import java.util.Set;

/**
 * The argument of {@code $text}.
 *
 * @param search words, phrases in quotes, and negations of either
 * @param language the language of the words, or null for that of the index
 */
public record TextQuery(
    String search, TextLanguage language, boolean caseSensitive, boolean diacriticSensitive) {
  private static final Set<String> FIELDS =
      Set.of("$search", "$language", "$caseSensitive", "$diacriticSensitive");

  /** Each word takes some hundred bytes in the search and in its plan. */
  private static final int MAX_SEARCH_BYTES = 256 << 10;

  /** Validates the argument. */
  public static TextQuery parse(Value argument) {
    if (!argument.isDocument()) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "$text expects an object");
    }
    Doc options = argument.doc();
    Value search = field(options, "$search", BsonTypes.STRING);
    if (search.isMissing()) {
      throw new TapdbException(ErrorCode.NO_SUCH_KEY, "Missing expected field \"$search\"");
    }
    if (search.length() > MAX_SEARCH_BYTES) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "$search may have at most " + MAX_SEARCH_BYTES + " bytes");
    }
    FieldCursor field = options.fields();
    while (field.next()) {
      if (!FIELDS.contains(field.name())) {
        throw new TapdbException(ErrorCode.BAD_VALUE, "extra fields in $text: " + field.name());
      }
    }
    return new TextQuery(
        search.string(),
        language(field(options, "$language", BsonTypes.STRING)),
        flag(options, "$caseSensitive"),
        flag(options, "$diacriticSensitive"));
  }

  private static Value field(Doc options, String name, byte type) {
    Value value = options.get(name);
    if (!value.isMissing() && value.type() != type) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH,
          String.format(
              Locale.ROOT,
              "\"%s\" had the wrong type. Expected %s, found %s",
              name,
              BsonTypes.name(type),
              BsonTypes.name(value.type())));
    }
    return value;
  }

  private static boolean flag(Doc options, String name) {
    Value flag = field(options, name, BsonTypes.BOOLEAN);
    return !flag.isMissing() && flag.bool();
  }

  private static TextLanguage language(Value name) {
    if (name.isMissing() || name.string().isEmpty()) {
      return null;
    }
    TextLanguage language = TextLanguage.named(name.string());
    if (language == null) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "unsupported language: " + name + " for text index version 3");
    }
    return language;
  }
}
