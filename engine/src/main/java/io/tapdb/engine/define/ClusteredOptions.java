// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.KeyPatterns;
import java.util.Set;

/** Validates the option {@code clusteredIndex} of a collection. */
final class ClusteredOptions {
  private static final Set<String> FIELDS = Set.of("key", "unique", "name", "v");
  private static final Doc KEY = new DocWriter().put("_id", 1).build();
  private static final int VERSION = 2;

  private ClusteredOptions() {}

  /** The option to store for a collection with these options; missing if it is not given. */
  static Value stored(Doc given, boolean capped) {
    Value index = given.get(CollectionEntry.CLUSTERED_INDEX);
    if (index.isMissing()) {
      return index;
    }
    refuseBeside(given.has("size"), ErrorCode.CLUSTERED_WITH_SIZE, "be capped to a 'size'");
    refuseBeside(given.has("max"), ErrorCode.CLUSTERED_WITH_MAX, "be capped to a 'max'");
    refuseBeside(capped, ErrorCode.CLUSTERED_CAPPED, "be capped");
    refuseBeside(given.has("idIndex"), ErrorCode.INVALID_OPTIONS, "have an 'idIndex'");
    return Value.of(index(index));
  }

  private static void refuseBeside(boolean isAsked, ErrorCode code, String what) {
    if (isAsked) {
      throw new TapdbException(code, "a clustered collection cannot " + what);
    }
  }

  /**
   * Checks a clustered index in {@code createIndexes}. Tools that copy a collection pass on all
   * that {@code listIndexes} shows, so the one that exists is accepted.
   */
  static void checkPresent(CollectionEntry collection, Doc spec) {
    if (!collection.isClustered() || !BsonOrder.equal(spec.get("key"), Value.of(KEY))) {
      throw new TapdbException(
          ErrorCode.CANNOT_CREATE_INDEX,
          "a 'clustered' index is on {_id: 1}, and is made by create with the option 'clusteredIndex'");
    }
  }

  private static Doc index(Value given) {
    if (OptionType.FLAG.includes(given)) {
      throw new TapdbException(
          ErrorCode.CLUSTERED_WITHOUT_SPECIFICATION,
          "'clusteredIndex' must be {key: {_id: 1}, unique: true}, not " + given);
    }
    OptionFields index = OptionFields.of("create.clusteredIndex", given, FIELDS);
    Value key = index.required("key", OptionType.OBJECT);
    Value unique = index.required("unique", OptionType.FLAG);
    Value version = index.optional("v", OptionType.NUMBER);
    if (!BsonOrder.equal(key, Value.of(KEY))) {
      throw new TapdbException(
          ErrorCode.INVALID_INDEX_SPECIFICATION_OPTION,
          "The clusteredIndex option is only supported for key: {_id: 1}");
    }
    if (!KeyPatterns.isSet(unique)) {
      throw new TapdbException(
          ErrorCode.CLUSTERED_NOT_UNIQUE,
          "The clusteredIndex option requires unique: true to be specified");
    }
    if (!version.isMissing() && Numbers.toOption(version) != VERSION) {
      throw new TapdbException(
          ErrorCode.CLUSTERED_VERSION, "the version 'v' of a clusteredIndex is " + VERSION);
    }
    return new DocWriter()
        .put("v", VERSION)
        .put("key", KEY)
        .put("name", name(index.optional("name", OptionType.STRING)))
        .put("unique", true)
        .build();
  }

  private static String name(Value name) {
    if (name.isMissing()) {
      return IndexEntry.ID_NAME;
    }
    if (name.string().isEmpty() || name.string().equals("*")) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "The index name " + name + " is not valid.");
    }
    return name.string();
  }
}
