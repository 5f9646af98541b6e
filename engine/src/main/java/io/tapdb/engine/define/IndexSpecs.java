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
  static Doc check(Doc given, boolean dropsUnknown) {
    Value key = given.get("key");
    if (!key.isDocument()) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "The 'key' field is a required property of an index specification");
    }
    checkSize(key.doc());
    IndexKind kind = IndexKinds.of(key.doc());
    Doc stored = kind.storedKey(key.doc());
    checkIdIndexOptions(given);
    DocWriter spec =
        new DocWriter().put("v", VERSION).put("key", stored).put("name", name(given, key));
    FieldCursor field = given.fields();
    while (field.next()) {
      if (!kind.options().contains(field.name()) && !option(field, stored, spec)) {
        refuseOption(field.name(), dropsUnknown);
      }
    }
    checkPartial(given);
    kind.complete(given, spec);
    return spec.build();
  }

  private static void checkPartial(Doc given) {
    if (given.has(PartialFilter.OPTION)) {
      PartialFilter.of(given.get(PartialFilter.OPTION), Collation.SIMPLE);
      if (KeyPatterns.isSet(given, "sparse")) {
        throw KeyPatterns.refused("cannot mix \"partialFilterExpression\" and \"sparse\" options");
      }
    }
  }

  private static void refuseOption(String name, boolean dropsUnknown) {
    IndexKind owner = IndexKinds.withOption(name);
    if (owner != null) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "The field '" + name + "' is only allowed in a '" + owner.name() + "' index");
    }
    if (!dropsUnknown) {
      throw new TapdbException(
          ErrorCode.INVALID_INDEX_SPECIFICATION_OPTION,
          "The field '" + name + "' is not valid for an index specification");
    }
  }

  /** Copies an option that all kinds have; false if it is none of them. */
  private static boolean option(FieldCursor field, Doc key, DocWriter spec) {
    Value value = field.value();
    switch (field.name()) {
      case "key", "name", "background", "ns" -> {}
      case "v" -> checkVersion(value);
      case "unique", "sparse", "hidden" -> flag(field.name(), value, spec);
      case "expireAfterSeconds" -> spec.put("expireAfterSeconds", expiry(value, key));
      case "collation" -> IndexCollations.copy(value, spec);
      case PartialFilter.OPTION -> spec.put(PartialFilter.OPTION, value);
      // only checked: dropDups is obsolete, and storageEngine tunes the engines of MongoDB
      case "dropDups" -> isSet(field.name(), value);
      case "storageEngine" -> checkEngineOptions(value);
      case "prepareUnique", "clustered" ->
          throw new TapdbException(
              ErrorCode.CANNOT_CREATE_INDEX,
              "the index option '" + field.name() + "' is not supported");
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Version 1 differs only in how MongoDB stores keys, so dumps with it can be restored. */
  private static void checkVersion(Value version) {
    if (!BsonOrder.equal(version, Value.of(VERSION)) && !BsonOrder.equal(version, Value.of(1))) {
      throw new TapdbException(
          version.isNumber() ? ErrorCode.CANNOT_CREATE_INDEX : ErrorCode.TYPE_MISMATCH,
          "Invalid index specification: the version 'v' of an index is 1 or 2, not " + version);
    }
  }

  private static void checkEngineOptions(Value options) {
    if (!options.isDocument()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH, "The field 'storageEngine' must be an object, not " + options);
    }
  }

  private static void flag(String name, Value value, DocWriter spec) {
    if (isSet(name, value)) {
      spec.put(name, true);
    }
  }

  /** The value of a flag, which must be a boolean or a number. */
  static boolean isSet(String name, Value value) {
    return switch (value.type()) {
      case BsonTypes.BOOLEAN -> value.bool();
      case BsonTypes.INT32, BsonTypes.INT64, BsonTypes.DOUBLE, BsonTypes.DECIMAL128 ->
          Numbers.toDouble(value) != 0;
      default ->
          throw new TapdbException(
              ErrorCode.TYPE_MISMATCH,
              "The field '" + name + "' has value " + value + ", which is not convertible to bool");
    };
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
          ErrorCode.CANNOT_CREATE_INDEX,
          "an index key has 1 to " + MAX_FIELDS + " fields, not " + fields);
    }
  }

  /** The name to store: the index on _id has a fixed one, whatever name is requested. */
  private static String name(Doc given, Value key) {
    String name = name(given);
    if (isIdKey(key)) {
      return IndexEntry.ID_NAME;
    }
    if (name.equals(IndexEntry.ID_NAME)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "The index name '_id_' is reserved for the _id index, which must have key pattern"
              + " {_id: 1}, found "
              + key);
    }
    return name;
  }

  private static void checkIdIndexOptions(Doc given) {
    if (!isIdKey(given.get("key"))) {
      return;
    }
    for (String option : List.of("unique", "sparse", "hidden", PartialFilter.OPTION)) {
      if (given.has(option)) {
        throw new TapdbException(
            ErrorCode.INVALID_INDEX_SPECIFICATION_OPTION,
            "The field '"
                + option
                + "' is not valid for an _id index specification. Specification: "
                + given);
      }
    }
  }

  private static String name(Doc given) {
    Value name = given.get("name");
    if (name.isString() && name.string().equals("*")) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "The index name '*' is not valid.");
    }
    if (name.isString() && !name.string().isEmpty()) {
      // the index on _id has a fixed name whatever name is requested
      return isIdKey(given.get("key")) ? IndexEntry.ID_NAME : name.string();
    }
    if (!name.isMissing()) {
      throw new TapdbException(
          name.isString() ? ErrorCode.CANNOT_CREATE_INDEX : ErrorCode.TYPE_MISMATCH,
          "The field 'name' of an index specification must be a string that is not empty");
    }
    return isIdKey(given.get("key")) ? IndexEntry.ID_NAME : nameOf(given.get("key").doc());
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

  static void checkIdIndex(Value spec) {
    boolean fits = spec.isDocument() && isIdKey(spec.doc().get("key"));
    if (!fits) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "the 'idIndex' must be on {_id: 1}, but is " + spec);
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
    if (isIdKey(spec.get("key"))) {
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
        && BsonOrder.equal(index.get("sparse"), spec.get("sparse"))
        && PartialFilter.areEquivalent(
            index.get(PartialFilter.OPTION), spec.get(PartialFilter.OPTION))
        && BsonOrder.equal(index.get(WildcardKind.PROJECTION), spec.get(WildcardKind.PROJECTION));
  }

  /** Whether they agree in the other options; being hidden does not count. */
  private static boolean hasSameOptions(Doc index, Doc spec) {
    return BsonOrder.equal(index.get("expireAfterSeconds"), spec.get("expireAfterSeconds"))
        && IndexKinds.of(spec.get("key").doc()).options().stream()
            .allMatch(option -> BsonOrder.equal(index.get(option), spec.get(option)));
  }
}
