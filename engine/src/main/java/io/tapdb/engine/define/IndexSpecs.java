// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.catalog.IdleOptions;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.IndexKinds;
import io.tapdb.engine.index.IndexKind;
import io.tapdb.engine.index.KeyPatterns;
import io.tapdb.engine.index.PartialFilter;
import io.tapdb.engine.index.WildcardKind;
import java.util.List;

/**
 * Validates index specifications from users, completes their names, and compares them with existing
 * ones.
 */
final class IndexSpecs {
  private static final int VERSION = 2;
  private static final int MAX_FIELDS = 32;
  private static final long MAX_EXPIRE_SECONDS = Integer.MAX_VALUE;

  private IndexSpecs() {}

  /**
   * Validates a specification and normalizes it for storage.
   *
   * @throws TapdbException naming what is invalid or not supported
   */
  static Doc check(Doc given) {
    return check(given, false);
  }

  /**
   * Like {@link #check(Doc)}, but can ignore unknown options.
   *
   * @param dropsUnknown whether unknown options are ignored. Known but unsupported ones are refused
   *     in any case, since the index would be different without them.
   */
  static Doc check(Doc asked, boolean dropsUnknown) {
    return check(asked, dropsUnknown, isOnId(asked));
  }

  private static Doc check(Doc asked, boolean dropsUnknown, boolean isId) {
    Value key = key(asked);
    checkSize(key.doc());
    IndexKind kind = IndexKinds.of(key.doc());
    Doc stored = kind.storedKey(key.doc());
    Doc given = IndexOptions.effective(asked, kind, dropsUnknown);
    if (isId) {
      checkIdIndexOptions(given);
    }
    int version = BsonOrder.equal(given.get("v"), Value.of(1)) ? 1 : VERSION;
    DocWriter spec =
        new DocWriter().put("v", version).put("key", stored).put("name", name(given, isId));
    IndexOptions.addIdle(asked, kind, spec);
    FieldCursor field = given.fields();
    while (field.next()) {
      option(field, stored, spec);
    }
    checkPartial(given);
    checkPreparation(given);
    kind.complete(given, spec);
    return spec.build();
  }

  /** The same where {@code {_id: 1}} is a key like any other, as in a time series collection. */
  static Doc checkSecondary(Doc asked, boolean dropsUnknown) {
    return check(asked, dropsUnknown, false);
  }

  static boolean isOnId(Doc spec) {
    return isIdKey(spec.get("key"));
  }

  private static Value key(Doc spec) {
    if (!spec.has("key")) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "The 'key' field is a required property of an index specification");
    }
    return OptionType.OBJECT.check("key", spec.get("key"));
  }

  /** Only an index that could be unique, and is not, can be prepared for that. */
  private static void checkPreparation(Doc given) {
    if (KeyPatterns.isSet(given, UniqueConversion.PREPARE)) {
      if (KeyPatterns.isSet(given, "unique")) {
        throw KeyPatterns.refused("an index cannot have both 'unique' and 'prepareUnique'");
      }
      Doc plain = given.without(UniqueConversion.PREPARE);
      var unused = check(new DocWriter().put("unique", true).copyAll(plain).build());
    }
  }

  private static void checkPartial(Doc given) {
    if (given.has(PartialFilter.OPTION)) {
      PartialFilter.of(given.get(PartialFilter.OPTION), Collation.SIMPLE);
      if (KeyPatterns.isSet(given, "sparse")) {
        throw KeyPatterns.refused("cannot mix \"partialFilterExpression\" and \"sparse\" options");
      }
    }
  }

  /** Copies an option that all kinds have. */
  private static void option(FieldCursor field, Doc key, DocWriter spec) {
    Value value = field.value();
    switch (field.name()) {
      case "v" -> checkVersion(value);
      case "unique", "sparse", "hidden", UniqueConversion.PREPARE ->
          flag(field.name(), value, spec);
      case "expireAfterSeconds" -> spec.put("expireAfterSeconds", expiry(value, key));
      case "collation" -> IndexCollations.copy(value, spec);
      case PartialFilter.OPTION -> spec.put(PartialFilter.OPTION, value);
      case EngineOptions.OWN -> spec.put(EngineOptions.OWN, EngineOptions.stored(value));
      case "clustered" ->
          throw KeyPatterns.refused("the index option 'clustered' can only be true");
      default -> {}
    }
  }

  /** Version 1 differs only in how MongoDB stores keys, so dumps with it can be restored. */
  private static void checkVersion(Value version) {
    if (!BsonOrder.equal(version, Value.of(VERSION)) && !BsonOrder.equal(version, Value.of(1))) {
      throw new TapdbException(
          version.isNumber() ? ErrorCode.CANNOT_CREATE_INDEX : ErrorCode.TYPE_MISMATCH,
          "Invalid index specification: the version 'v' of an index is 1 or 2, not " + version);
    }
  }

  private static void flag(String name, Value value, DocWriter spec) {
    if (OptionType.isSet(name, value)) {
      spec.put(name, true);
    }
  }

  private static Value expiry(Value seconds, Doc key) {
    if (!seconds.isNumber()) {
      throw new TapdbException(
          ErrorCode.CANNOT_CREATE_INDEX,
          "TTL index 'expireAfterSeconds' option must be numeric, but is "
              + BsonTypes.name(seconds.type()));
    }
    if (Numbers.isNaN(seconds)) {
      throw new TapdbException(
          ErrorCode.CANNOT_CREATE_INDEX, "TTL index 'expireAfterSeconds' option must not be NaN");
    }
    long number = Numbers.toLong(seconds);
    if (Numbers.toDouble(seconds) < 0 || number > MAX_EXPIRE_SECONDS) {
      throw new TapdbException(
          ErrorCode.CANNOT_CREATE_INDEX,
          "TTL index 'expireAfterSeconds' option must be within 0 and " + MAX_EXPIRE_SECONDS);
    }
    if (key.size() != 1 || key.has("_id")) {
      throw new TapdbException(
          ErrorCode.CANNOT_CREATE_INDEX,
          "TTL indexes are single-field indexes not on _id; this one is on " + key);
    }
    return Value.of((int) number);
  }

  private static void checkSize(Doc key) {
    int fields = key.size();
    if (fields == 0 || fields > MAX_FIELDS) {
      throw new TapdbException(
          fields == 0 ? ErrorCode.CANNOT_CREATE_INDEX : ErrorCode.INDEX_KEY_TOO_WIDE,
          "an index key has 1 to " + MAX_FIELDS + " fields, not " + fields);
    }
  }

  /** The name to store: the index on _id has a fixed one, whatever name is requested. */
  private static String name(Doc given, boolean isId) {
    String name = name(given);
    if (isId) {
      return IndexEntry.ID_NAME;
    }
    if (name.equals(IndexEntry.ID_NAME)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "The index name '_id_' is reserved for the _id index, which must have key pattern"
              + " {_id: 1} and is made with its collection; found "
              + given.get("key"));
    }
    return name;
  }

  private static void checkIdIndexOptions(Doc given) {

    for (String option :
        List.of("unique", "sparse", "hidden", "expireAfterSeconds", PartialFilter.OPTION)) {
      if (given.has(option)) {
        throw notForIdIndex(option, given);
      }
    }
  }

  private static TapdbException notForIdIndex(String option, Doc spec) {
    return new TapdbException(
        ErrorCode.INVALID_INDEX_SPECIFICATION_OPTION,
        "The field '"
            + option
            + "' is not valid for an _id index specification. Specification: "
            + spec);
  }

  private static String name(Doc given) {
    Value name = given.get("name");
    if (name.isString() && name.string().equals("*")) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "The index name '*' is not valid.");
    }
    if (name.isString() && !name.string().isEmpty()) {
      return name.string();
    }
    if (!name.isMissing()) {
      throw new TapdbException(
          name.isString() ? ErrorCode.CANNOT_CREATE_INDEX : ErrorCode.TYPE_MISMATCH,
          "The field 'name' of an index specification must be a string that is not empty");
    }
    return nameOf(given.get("key").doc());
  }

  /** The default name of an index: fields and directions joined by underscores. */
  static String nameOf(Doc key) {
    StringBuilder joined = new StringBuilder();
    FieldCursor field = key.fields();
    while (field.next()) {
      joined.append(joined.isEmpty() ? "" : "_").append(field.name()).append('_');
      Value value = field.value();
      joined.append(value.isString() ? value.string() : Long.toString(Numbers.toLong(value)));
    }
    return joined.toString();
  }

  /** Refuses an {@code idIndex} of {@code create} that would work unlike the one that is made. */
  static void checkIdIndex(Value option) {
    Doc spec = OptionType.OBJECT.check("create.idIndex", option).doc();
    if (!isIdKey(key(spec))) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "the 'idIndex' must be on {_id: 1}, but is " + spec);
    }
    for (String name : List.of("expireAfterSeconds", PartialFilter.OPTION)) {
      if (spec.has(name)) {
        throw notForIdIndex(name, spec);
      }
    }
  }

  private static boolean isIdKey(Value key) {
    return key.isDocument()
        && key.doc().size() == 1
        && key.doc().get("_id").isNumber()
        && Numbers.toDouble(key.doc().get("_id")) == 1;
  }

  /**
   * Whether exactly this index exists.
   *
   * @param present the stored specifications
   * @throws TapdbException when there is a different index of that name, or one with the same
   *     signature but another name or other options
   */
  static boolean exists(List<Doc> present, Doc spec) {
    if (spec.get("name").string().equals(IndexEntry.ID_NAME)) {
      return true;
    }
    for (Doc index : present) {
      if (BsonOrder.equal(index.get("name"), spec.get("name"))) {
        checkTwin(index, spec);
        return true;
      }
    }
    for (Doc index : present) {
      if (hasSameSignature(index, spec)) {
        throw new TapdbException(
            ErrorCode.INDEX_OPTIONS_CONFLICT,
            hasSameOptions(index, spec)
                ? "Index already exists with a different name: " + index.get("name").string()
                : "An equivalent index already exists with a different name and options."
                    + both(index, spec));
      }
    }
    IndexKind kind = IndexKinds.of(spec.get("key").doc());
    present.forEach(index -> kind.checkBeside(spec, index));
    return false;
  }

  /** Refuses an index with an existing name, unless both are the same. */
  private static void checkTwin(Doc index, Doc spec) {
    if (!hasSameSignature(index, spec)) {
      throw new TapdbException(
          ErrorCode.INDEX_KEY_SPECS_CONFLICT,
          "An existing index has the same name as the requested index, but another specification;"
              + " a default name is made from the key alone."
              + both(index, spec));
    }
    if (!hasSameOptions(index, spec)) {
      throw new TapdbException(
          ErrorCode.INDEX_OPTIONS_CONFLICT,
          "An equivalent index already exists with the same name but different options."
              + both(index, spec));
    }
  }

  private static String both(Doc index, Doc spec) {
    return " Requested index: " + spec + ", existing index: " + index;
  }

  /** Whether they agree in everything that distinguishes indexes of one collection. */
  private static boolean hasSameSignature(Doc index, Doc spec) {
    return BsonOrder.compare(index.get("key").doc(), spec.get("key").doc()) == 0
        && BsonOrder.equal(index.get("collation"), spec.get("collation"))
        && BsonOrder.equal(index.get("unique"), spec.get("unique"))
        && KeyPatterns.isSet(index, "sparse") == KeyPatterns.isSet(spec, "sparse")
        && PartialFilter.areEquivalent(
            index.get(PartialFilter.OPTION), spec.get(PartialFilter.OPTION))
        && BsonOrder.equal(index.get(WildcardKind.PROJECTION), spec.get(WildcardKind.PROJECTION));
  }

  /** Whether they agree in the other options; being hidden or prepared since does not count. */
  private static boolean hasSameOptions(Doc present, Doc asked) {
    Doc index = IdleOptions.bare(present);
    Doc spec = IdleOptions.bare(asked);
    return BsonOrder.equal(index.get("expireAfterSeconds"), spec.get("expireAfterSeconds"))
        && BsonOrder.equal(index.get(EngineOptions.OWN), spec.get(EngineOptions.OWN))
        && (index.has(UniqueConversion.PREPARE) || !spec.has(UniqueConversion.PREPARE))
        && IndexKinds.of(spec.get("key").doc()).options().stream()
            .allMatch(option -> BsonOrder.equal(index.get(option), spec.get(option)));
  }
}
