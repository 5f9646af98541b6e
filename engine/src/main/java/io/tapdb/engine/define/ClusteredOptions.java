// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.KeyPatterns;
import java.util.List;
import java.util.Set;

/** Validates the option {@code clusteredIndex} of a collection. */
final class ClusteredOptions {
  private static final Set<String> FIELDS = Set.of("key", "unique", "name", "v");
  private static final Doc KEY = new DocWriter().put("_id", 1).build();
  private static final int VERSION = 2;

  private ClusteredOptions() {}

  /** Adds it to the options to store, if it is given. */
  static void check(Doc given, boolean capped, DocWriter kept) {
    Value index = given.get(CollectionEntry.CLUSTERED_INDEX);
    if (index.isMissing()) {
      return;
    }
    if (capped || given.has("idIndex")) {
      throw invalid("a clustered collection can neither be capped nor have an 'idIndex'");
    }
    kept.put(CollectionEntry.CLUSTERED_INDEX, index(index));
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
    if (!given.isDocument()) {
      throw CollectionOptions.wrongType(CollectionEntry.CLUSTERED_INDEX, given, "object");
    }
    Doc index = given.doc();
    checkFields(index);
    if (!BsonOrder.equal(index.get("key"), Value.of(KEY))) {
      throw new TapdbException(
          ErrorCode.INVALID_INDEX_SPECIFICATION_OPTION,
          "The clusteredIndex option is only supported for key: {_id: 1}");
    }
    if (!KeyPatterns.isSet(index, "unique")) {
      throw new TapdbException(
          ErrorCode.CLUSTERED_NOT_UNIQUE,
          "The clusteredIndex option requires unique: true to be specified");
    }
    if (index.has("v") && !BsonOrder.equal(index.get("v"), Value.of(VERSION))) {
      throw new TapdbException(
          ErrorCode.CLUSTERED_VERSION, "the version 'v' of a clusteredIndex is " + VERSION);
    }
    return new DocWriter()
        .put("v", VERSION)
        .put("key", KEY)
        .put("name", name(index.get("name")))
        .put("unique", true)
        .build();
  }

  private static void checkFields(Doc index) {
    FieldCursor field = index.fields();
    while (field.next()) {
      if (!FIELDS.contains(field.name())) {
        throw new TapdbException(
            ErrorCode.IDL_UNKNOWN_FIELD,
            "BSON field 'create.clusteredIndex." + field.name() + "' is an unknown field.");
      }
    }
    for (String required : List.of("key", "unique")) {
      if (!index.has(required)) {
        throw new TapdbException(
            ErrorCode.IDL_FAILED_TO_PARSE,
            "BSON field 'create.clusteredIndex." + required + "' is missing but a required field");
      }
    }
  }

  private static String name(Value name) {
    if (name.isMissing()) {
      return IndexEntry.ID_NAME;
    }
    if (!name.isString()) {
      throw CollectionOptions.wrongType("clusteredIndex.name", name, "string");
    }
    if (name.string().isEmpty() || name.string().equals("*")) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "The index name " + name + " is not valid.");
    }
    return name.string();
  }

  private static TapdbException invalid(String message) {
    return new TapdbException(ErrorCode.INVALID_OPTIONS, message);
  }
}
