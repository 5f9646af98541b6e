// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.Retention;
import java.util.List;

/** Validates {@code expireAfterSeconds} and the options of {@link Retention}. */
final class RetentionOptions {
  private static final Value OFF = Value.of("off");
  private static final int LARGEST_DOCUMENT = 16 << 20;

  private RetentionOptions() {}

  /** Adds those that are given, and differ from their defaults, to the options to store. */
  static void check(Doc given, boolean capped, DocWriter kept) {
    Value expiry = given.get(CollectionEntry.EXPIRY);
    if (!expiry.isMissing() && !expiry.sameBytes(OFF)) {
      // as MongoDB does for a time series, whose NaN or negative fraction is 0
      boolean isZero =
          given.has(TimeSeriesOptions.OPTION) && expiry.isNumber() && Numbers.toOption(expiry) == 0;
      kept.put(
          CollectionEntry.EXPIRY,
          isZero ? 0L : number(CollectionEntry.EXPIRY, expiry, 0, Integer.MAX_VALUE));
    }
    if (discardsNew(given.get(Retention.DISCARD), capped)) {
      kept.put(Retention.DISCARD, Retention.DISCARD_NEW);
    }
    Value size = given.get(Retention.MAX_DOCUMENT_BYTES);
    if (!size.isMissing() && !size.sameBytes(OFF)) {
      kept.put(
          Retention.MAX_DOCUMENT_BYTES,
          number(Retention.MAX_DOCUMENT_BYTES, size, 1, LARGEST_DOCUMENT));
    }
    for (String name :
        List.of(Retention.ALLOW_DELETE, Retention.ALLOW_PURGE, Retention.EXPIRY_SWITCH)) {
      if (given.has(name) && !OptionType.isSet("create." + name, given.get(name))) {
        kept.put(name, false);
      }
    }
  }

  /** The {@code expireAfterSeconds} of {@code collMod}, where a string is of the right type. */
  static Value changedExpiry(Value given) {
    if (given.isString() && !given.sameBytes(OFF)) {
      throw invalid("'expireAfterSeconds' must be a number or \"off\", not " + given);
    }
    return given;
  }

  /** Refuses to allow again what a collection has forbidden. */
  static void checkChange(CollectionEntry collection, Doc next) {
    for (String name : List.of(Retention.ALLOW_DELETE, Retention.ALLOW_PURGE)) {
      if (collection.options().has(name) && !next.has(name)) {
        throw invalid("'" + name + ": false' of " + collection.namespace() + " cannot be undone");
      }
    }
  }

  private static boolean discardsNew(Value discard, boolean capped) {
    if (discard.isMissing()) {
      return false;
    }
    if (!discard.isString()) {
      throw CollectionOptions.wrongType(Retention.DISCARD, discard, "string");
    }
    boolean newer = discard.string().equals(Retention.DISCARD_NEW);
    if (!newer && !discard.string().equals("old")) {
      throw invalid("'discard' must be \"old\" or \"new\", not " + discard);
    }
    if (!capped) {
      throw invalid("'discard' says what a full collection does, so it needs 'capped' and 'size'");
    }
    return newer;
  }

  private static long number(String name, Value given, long min, long max) {
    if (!given.isNumber()) {
      throw CollectionOptions.wrongType(name, given, "long");
    }
    long number = Numbers.toLong(given);
    if (Numbers.isNaN(given) || Numbers.toDouble(given) < min || number > max) {
      throw invalid("'" + name + "' must be within " + min + " and " + max + ", or \"off\"");
    }
    return number;
  }

  private static TapdbException invalid(String message) {
    return new TapdbException(ErrorCode.INVALID_OPTIONS, message);
  }
}
