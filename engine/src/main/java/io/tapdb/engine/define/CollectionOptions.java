// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.LeftOut;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.validation.Validator;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.image.PreImages;
import io.tapdb.engine.link.LinkOptions;
import java.util.Set;

/** Validates the options of {@code create} and normalizes them for storage. */
final class CollectionOptions {
  private static final long MAX_CAPPED_BYTES = 1L << 50;
  private static final long CAPPED_ALIGNMENT = 256;

  private CollectionOptions() {}

  /**
   * Validates the options.
   *
   * @param given the fields of the command that are options of the collection
   * @return those to store, which {@code listCollections} shows
   */
  static Doc check(Doc given) {
    TimeSeriesOptions.checkGiven(given);
    DocWriter kept = new DocWriter();
    boolean capped = OptionType.isSet("create.capped", given.get("capped"));
    Value clustered = ClusteredOptions.stored(given, capped);
    if (capped) {
      kept.put("capped", true).put("size", cappedSize(given.get("size")));
      Value max = given.get("max");
      if (!max.isMissing()) {
        kept.put("max", cappedDocuments(max));
      }
    }
    if (!capped && (given.has("size") || given.has("max"))) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS,
          "the 'capped' field needs to be true when either the 'size' or 'max' fields are present");
    }
    FieldCursor field = given.fields();
    while (field.next()) {
      switch (field.name()) {
        case "capped", "size", "max", "autoIndexId", Collation.FIELD -> {}
        case Validator.OPTION, Validator.LEVEL, Validator.ACTION -> {}
        case CollectionEntry.CLUSTERED_INDEX, CollectionEntry.EXPIRY -> {}
        case LinkOptions.MIRROR, LinkOptions.SOURCES, LinkOptions.WRITABLE -> {}
        case CollectionEntry.STORAGE, EngineOptions.OWN, EngineOptions.OF_INDEXES -> {}
        case Retention.DISCARD, Retention.MAX_DOCUMENT_BYTES, Retention.EXPIRY_SWITCH -> {}
        case Retention.ALLOW_DELETE, Retention.ALLOW_PURGE -> {}
        case TimeSeriesOptions.OPTION -> {}
        case PreImages.OPTION -> {
          if (enablesImages(field.value())) {
            kept.put(PreImages.OPTION, field.value());
          }
        }
        case "idIndex" -> {
          IndexSpecs.checkIdIndex(field.value());
          IndexCollations.checkIdIndex(field.value().doc(), Collation.in(given));
        }
        default -> throw unsupported(field.name());
      }
    }
    ValidationOptions.check(given, kept);
    LinkChecks.keep(given, kept);
    StorageOption.check(given, kept);
    kept.put(CollectionEntry.CLUSTERED_INDEX, clustered);
    EngineOptions.check(given, kept);
    RetentionOptions.check(given, capped, kept);
    kept.put(Collation.FIELD, Collation.in(given).stored());
    Value series = given.get(TimeSeriesOptions.OPTION);
    if (!series.isMissing()) {
      kept.put(TimeSeriesOptions.OPTION, TimeSeriesOptions.stored("create", series));
    }
    Doc stored = kept.build();
    TimeSeriesOptions.checkStored(stored);
    return stored;
  }

  private static TapdbException unsupported(String option) {
    return new TapdbException(
        ErrorCode.INVALID_OPTIONS,
        "the option '" + option + "' of create is not supported" + LeftOut.because(option));
  }

  private static boolean enablesImages(Value option) {
    return OptionFields.of(PreImages.OPTION, option, Set.of("enabled"))
        .required("enabled", OptionType.BOOLEAN)
        .bool();
  }

  /** The present options with some of them replaced, to store. */
  static Doc with(Doc present, Doc changes) {
    return check(merged(present, changes));
  }

  /** The same, not validated. */
  static Doc merged(Doc present, Doc changes) {
    DocWriter merged = new DocWriter().copyAll(changes);
    FieldCursor field = present.fields();
    while (field.next()) {
      if (!changes.has(field.name())) {
        merged.copy(field);
      }
    }
    return merged.build();
  }

  private static long cappedSize(Value size) {
    if (size.isMissing()) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS, "the 'size' field is required when 'capped' is true");
    }
    long bytes = number(size, "size");
    if (bytes <= 0 || bytes > MAX_CAPPED_BYTES) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "the 'size' of a capped collection must be from 1 to "
              + MAX_CAPPED_BYTES
              + " bytes, not "
              + bytes);
    }
    return (bytes + CAPPED_ALIGNMENT - 1) / CAPPED_ALIGNMENT * CAPPED_ALIGNMENT;
  }

  /** Zero or less means no limit. */
  private static long cappedDocuments(Value max) {
    long documents = number(max, "max");
    if (documents > Integer.MAX_VALUE) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "the 'max' of a capped collection must be from 0 to "
              + Integer.MAX_VALUE
              + " documents, not "
              + documents);
    }
    return documents < 0 ? Integer.MAX_VALUE : documents;
  }

  private static long number(Value value, String name) {
    return Numbers.toOption(OptionType.NUMBER.check("create." + name, value));
  }

  static TapdbException wrongType(String name, Value value, String expected) {
    return OptionType.mismatch("create." + name, value, expected);
  }
}
