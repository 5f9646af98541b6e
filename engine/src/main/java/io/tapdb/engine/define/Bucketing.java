// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;

/**
 * How much time MongoDB puts into one bucket of a time series collection.
 *
 * @param granularity null if the user gave the seconds
 */
record Bucketing(String granularity, int roundingSeconds, int spanSeconds) {
  static final String GRANULARITY = "granularity";
  static final String ROUNDING = "bucketRoundingSeconds";
  static final String SPAN = "bucketMaxSpanSeconds";

  static final Bucketing DEFAULT = new Bucketing("seconds", 60, 3_600);

  private static final int YEAR_SECONDS = 31_536_000;

  /** Reads it from the option {@code timeseries}, which need not say anything about it. */
  static Bucketing of(OptionFields given, Bucketing otherwise) {
    Value granularity = given.optional(GRANULARITY, OptionType.STRING);
    int span = seconds(given, SPAN);
    int rounding = seconds(given, ROUNDING);
    if (granularity.isMissing()) {
      if (span != rounding) {
        throw invalid("'" + SPAN + "' and '" + ROUNDING + "' must both be given, and be equal");
      }
      return span == 0 ? otherwise : new Bucketing(null, rounding, span);
    }
    Bucketing named = named(granularity);
    if (rounding != 0 || (span != 0 && span != named.spanSeconds)) {
      throw invalid("give either 'granularity', or '" + SPAN + "' and '" + ROUNDING + "'");
    }
    return named;
  }

  /** Refuses a change to finer buckets. */
  void checkFollows(Bucketing present) {
    if (spanSeconds < present.spanSeconds || roundingSeconds < present.roundingSeconds) {
      throw invalid(
          "the granularity of a time series collection can only become coarser; its buckets span "
              + present.spanSeconds
              + " seconds, rounded to "
              + present.roundingSeconds);
    }
  }

  /** Its fields as {@code listCollections} shows them. */
  Doc stored() {
    DocWriter first =
        granularity == null
            ? new DocWriter().put(ROUNDING, roundingSeconds)
            : new DocWriter().put(GRANULARITY, granularity);
    return first.put(SPAN, spanSeconds).build();
  }

  private static Bucketing named(Value granularity) {
    return switch (granularity.string()) {
      case "seconds" -> DEFAULT;
      case "minutes" -> new Bucketing("minutes", 3_600, 86_400);
      case "hours" -> new Bucketing("hours", 86_400, 2_592_000);
      default ->
          throw new TapdbException(
              ErrorCode.BAD_VALUE,
              "'granularity' must be \"seconds\", \"minutes\" or \"hours\", not " + granularity);
    };
  }

  /** Zero if the field is missing. */
  private static int seconds(OptionFields given, String name) {
    Value value = given.optional(name, OptionType.NUMBER);
    if (value.isMissing()) {
      return 0;
    }
    long seconds = Numbers.toOption(value);
    if (seconds < 1 || seconds > YEAR_SECONDS) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "'" + name + "' must be from 1 to " + YEAR_SECONDS + ", not " + value);
    }
    return (int) seconds;
  }

  private static TapdbException invalid(String message) {
    return new TapdbException(ErrorCode.INVALID_OPTIONS, message);
  }
}
