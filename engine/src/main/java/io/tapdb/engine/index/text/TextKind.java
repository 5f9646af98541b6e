// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index.text;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.text.TextFields;
import io.tapdb.document.text.TextLanguage;
import io.tapdb.engine.index.IndexKind;
import io.tapdb.engine.index.KeyPatterns;
import io.tapdb.engine.index.KeySource;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The text index. In its stored key pattern {@code _fts} and {@code _ftsx} take the place of the
 * text fields, which are listed in {@code weights}.
 */
public final class TextKind implements IndexKind {
  static final String TERM = "_fts";
  static final String SCORE = "_ftsx";
  static final String WEIGHTS = "weights";
  static final String LANGUAGE = "default_language";
  static final String LANGUAGE_FIELD = "language_override";

  private static final String NAME = "text";
  private static final String VERSION_FIELD = "textIndexVersion";
  private static final int VERSION = 3;
  private static final int MAX_WEIGHT = 99_999;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Doc storedKey(Doc keyPattern) {
    DocWriter stored = new DocWriter();
    boolean begun = false;
    boolean ended = false;
    FieldCursor field = keyPattern.fields();
    while (field.next()) {
      if (!isText(field)) {
        checkOrdinary(field);
        stored.copy(field);
        ended = begun;
      } else if (ended) {
        throw KeyPatterns.refused("'text' fields in index must all be adjacent");
      } else if (!begun) {
        stored.put(/* name= */ TERM, /* text= */ NAME).put(SCORE, 1);
        begun = true;
      }
      if (field.nameIs(TERM) && !(field.next() && field.nameIs(SCORE))) {
        throw KeyPatterns.refused("expected _ftsx after _fts");
      }
    }
    return stored.build();
  }

  private static boolean isText(FieldCursor field) {
    return field.value().sameBytes(Value.of(NAME));
  }

  private static void checkOrdinary(FieldCursor field) {
    if (field.nameIs(TERM) || field.nameIs(SCORE)) {
      throw KeyPatterns.refused("text index with reserved fields _fts/_ftsx not allowed");
    }
    KeyPatterns.checkPath(field.name());
    KeyPatterns.checkDirection(field.name(), field.value());
  }

  @Override
  public Set<String> options() {
    return Set.of(WEIGHTS, LANGUAGE, LANGUAGE_FIELD, VERSION_FIELD);
  }

  @Override
  public void complete(Doc given, DocWriter spec) {
    Value version = given.get(VERSION_FIELD);
    // an index of an old dump is built like a new one
    if (!version.isMissing()
        && IntStream.rangeClosed(1, VERSION)
            .noneMatch(v -> BsonOrder.equal(version, Value.of(v)))) {
      throw KeyPatterns.refused(
          "the textIndexVersion is 1 to "
              + VERSION
              + ", not "
              + version
              + "; leave the option out");
    }

    spec.open(WEIGHTS);
    weights(given).forEach((path, weight) -> spec.put(path, weight.intValue()));
    spec.close()
        .put(LANGUAGE, language(given.get(LANGUAGE)))
        .put(LANGUAGE_FIELD, languageField(given.get(LANGUAGE_FIELD)))
        .put(VERSION_FIELD, VERSION);
  }

  private static Map<String, Integer> weights(Doc given) {
    Map<String, Integer> weights = new TreeMap<>();
    FieldCursor key = given.get("key").doc().fields();
    while (key.next()) {
      if (isText(key) && !key.nameIs(TERM)) {
        weights.put(key.name(), 1);
      }
    }
    Value option = given.get(WEIGHTS);
    if (option.isDocument()) {
      FieldCursor field = option.doc().fields();
      while (field.next()) {
        weights.put(field.name(), weight(field.value()));
      }
    } else if (option.sameBytes(Value.of(TextFields.WILDCARD))) {
      weights.put(TextFields.WILDCARD, 1);
    } else if (!option.isMissing()) {
      throw new TapdbException(
          option.isString() || option.isArray()
              ? ErrorCode.CANNOT_CREATE_INDEX
              : ErrorCode.TYPE_MISMATCH,
          "text index option 'weights' must be an object");
    }
    if (weights.isEmpty()) {
      throw KeyPatterns.refused("text index option 'weights' must specify fields or the wildcard");
    }
    weights.keySet().stream()
        .filter(path -> !path.equals(TextFields.WILDCARD))
        .forEach(KeyPatterns::checkPath);
    return weights;
  }

  private static int weight(Value value) {
    long weight = value.isNumber() ? Numbers.toLong(value) : 0;
    if (weight < 1 || weight > MAX_WEIGHT) {
      throw KeyPatterns.refused(
          "text index weight must be a number from 1 to " + MAX_WEIGHT + ", not " + value);
    }
    return (int) weight;
  }

  private static String language(Value name) {
    if (name.isMissing()) {
      return TextLanguage.ENGLISH.toString();
    }
    if (!name.isString() || TextLanguage.named(name.string()) == null) {
      throw KeyPatterns.refused("default_language is not valid: " + name);
    }
    return name.string();
  }

  private static String languageField(Value name) {
    if (name.isMissing()) {
      return "language";
    }
    if (!name.isString() || !name.string().matches("[^$.][^.]*")) {
      throw KeyPatterns.refused("language_override must be the name of a field, not " + name);
    }
    return name.string();
  }

  @Override
  public void checkBeside(Doc spec, Doc other) {
    if (claims(other.get("key").doc())) {
      throw KeyPatterns.refused(
          "only one text index per collection allowed, found existing text index "
              + other.get("name"));
    }
  }

  @Override
  public boolean supportsCollation() {
    return false;
  }

  @Override
  public boolean hasCostlyKeys() {
    return true;
  }

  @Override
  public KeySource keys(Doc spec) {
    return new TextKeys(spec);
  }
}
