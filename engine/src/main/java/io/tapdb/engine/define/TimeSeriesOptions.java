// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bucket.BucketLayout;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.catalog.TimeSeries;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Validates the option {@code timeseries} of {@code create}, {@code collMod} and {@code $out}. */
public final class TimeSeriesOptions {
  public static final String OPTION = TimeSeries.OPTION;

  /** An option of {@code collMod} that {@code mongorestore} sets. Columns take any types here. */
  public static final String MIXED_TYPES = "timeseriesBucketsMayHaveMixedSchemaData";

  private static final String TIME_FIELD = "timeField";
  private static final String META_FIELD = "metaField";
  private static final Set<String> SPECIAL_NAMES = Set.of("$**", "$ROOT", "$CURRENT");
  private static final Set<String> CHANGEABLE =
      Set.of(Bucketing.GRANULARITY, Bucketing.ROUNDING, Bucketing.SPAN);
  private static final Set<String> FIELDS =
      Set.of(TIME_FIELD, META_FIELD, Bucketing.GRANULARITY, Bucketing.ROUNDING, Bucketing.SPAN);

  /** The stored options that a time series collection cannot have. */
  private static final List<String> EXCLUDED =
      List.of(
          "capped",
          CollectionEntry.STORAGE,
          Retention.MAX_DOCUMENT_BYTES,
          Retention.ALLOW_DELETE,
          Retention.ALLOW_PURGE);

  private TimeSeriesOptions() {}

  /**
   * The option as it is stored and shown.
   *
   * @param command names it in messages
   */
  public static Doc stored(String command, Value option) {
    OptionFields given = OptionFields.of(command + "." + OPTION, option, FIELDS);
    Value time = given.required(TIME_FIELD, OptionType.STRING);
    Value meta = given.optional(META_FIELD, OptionType.STRING);
    Bucketing bucketing = Bucketing.of(given, Bucketing.DEFAULT);
    checkName(TIME_FIELD, time);
    if (!meta.isMissing()) {
      checkName(META_FIELD, meta);
    }
    return with(given, bucketing);
  }

  /** Refuses a meta field that names no series. Only {@code create} does, as in MongoDB. */
  public static void checkMeta(Value option) {
    Doc checked = stored("create", option);
    if (checked.has(META_FIELD) && TimeSeries.metaFieldOf(checked) == null) {
      throw invalid("'metaField' can be neither the 'timeField' nor \"_id\"");
    }
  }

  /** What the option demands of MongoDB's buckets. */
  public static BucketLayout layout(Value option) {
    Doc checked = stored("buckets", option);
    Bucketing bucketing = Bucketing.of(new OptionFields(OPTION, checked), Bucketing.DEFAULT);
    return new BucketLayout(
        checked.get(TIME_FIELD).string(),
        TimeSeries.metaFieldOf(checked),
        bucketing.roundingSeconds(),
        bucketing.spanSeconds());
  }

  /** Refuses the options of {@code create} that describe an index on {@code _id}. */
  static void checkGiven(Doc options) {
    refuseBeside(options, List.of(CollectionEntry.CLUSTERED_INDEX, "idIndex"));
  }

  /** Refuses the others that do not go with it, once their defaults have been left out. */
  static void checkStored(Doc options) {
    refuseBeside(options, EXCLUDED);
  }

  /**
   * Refuses the names under which the node relies on unique ids, or removes nothing by its date.
   */
  static void checkPlace(Namespace namespace, Doc options) {
    if (options.has(OPTION) && (namespace.isSystem() || namespace.database().equals("config"))) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE, namespace + " cannot be a time series collection");
    }
    if (options.has(OPTION) && options.has(CollectionEntry.EXPIRY) && namespace.isLocal()) {
      throw invalid("a time series collection in local cannot expire: " + namespace);
    }
    if (options.has(OPTION)) {
      // a dump reads it under this longer name
      var unused = Namespace.parse(namespace.buckets().toString());
    }
  }

  /**
   * Refuses an expiry that reaches back before 1970, with which MongoDB would not restore a dump.
   */
  public static void checkExpiry(Doc options, long nowMillis) {
    Value seconds = options.get(CollectionEntry.EXPIRY);
    if (seconds.isNumber()
        && Numbers.toLong(seconds) > TimeUnit.MILLISECONDS.toSeconds(nowMillis)) {
      throw invalid(
          "'expireAfterSeconds' of a time series collection cannot reach back before 1970: "
              + seconds);
    }
  }

  /** Whether the options of two collections store measurements alike, or are both ordinary. */
  public static boolean haveSameFields(Doc one, Doc other) {
    return fields(one).sameBytes(fields(other));
  }

  private static Doc fields(Doc options) {
    Value option = options.get(OPTION);
    return option.isDocument()
        ? option.doc().without(CHANGEABLE.toArray(String[]::new))
        : Doc.EMPTY;
  }

  /** The option after a {@code collMod}. */
  static Doc changed(CollectionEntry collection, Value change) {
    OptionFields asked = OptionFields.of("collMod." + OPTION, change, CHANGEABLE);
    require(collection, OPTION);
    OptionFields present = new OptionFields(OPTION, collection.options().get(OPTION).doc());
    Bucketing before = Bucketing.of(present, Bucketing.DEFAULT);
    Bucketing after = Bucketing.of(asked, before);
    after.checkFollows(before);
    return with(present, after);
  }

  /** Refuses an option of {@code collMod} for an ordinary collection. */
  static void require(CollectionEntry collection, String option) {
    if (!collection.isTimeSeries()) {
      throw invalid("the option '" + option + "' is only for time series collections");
    }
  }

  private static Doc with(OptionFields names, Bucketing bucketing) {
    return new DocWriter()
        .put(TIME_FIELD, names.required(TIME_FIELD, OptionType.STRING))
        .put(META_FIELD, names.optional(META_FIELD, OptionType.STRING))
        .copyAll(bucketing.stored())
        .build();
  }

  private static void checkName(String option, Value given) {
    String name = given.string();
    if (name.contains(".")) {
      throw invalid("'" + option + "' must be a top-level field, without a '.': " + given);
    }
    // these would read as a wildcard in the stored order, or as a variable in a pipeline
    boolean isOperator =
        option.equals(META_FIELD) ? name.startsWith("$") : SPECIAL_NAMES.contains(name);
    if (isOperator || name.contains("\0")) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "'"
              + option
              + "' cannot contain a null byte, or read as a wildcard or variable:  "
              + given);
    }
  }

  private static void refuseBeside(Doc options, List<String> others) {
    for (String other : others) {
      if (options.has(OPTION) && options.has(other)) {
        throw invalid("'timeseries' is not allowed with '" + other + "'");
      }
    }
  }

  private static TapdbException invalid(String message) {
    return new TapdbException(ErrorCode.INVALID_OPTIONS, message);
  }
}
