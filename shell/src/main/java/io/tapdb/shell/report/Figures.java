// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.report;

import io.tapdb.shell.print.ByteSize;
import java.util.List;
import java.util.Locale;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** Reads the fields of a report, and writes numbers for people. */
final class Figures {
  private static final long SECOND = 1000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private Figures() {}

  static List<BsonDocument> rows(BsonDocument in, String field) {
    return in.getArray(field, new BsonArray()).stream().map(BsonValue::asDocument).toList();
  }

  /** A string; empty if it is missing. */
  static String text(BsonDocument in, String field) {
    return in.isString(field) ? in.getString(field).getValue() : "";
  }

  /** A number; 0 if it is missing. */
  static long number(BsonDocument in, String field) {
    return in.isNumber(field) ? in.getNumber(field).longValue() : 0;
  }

  static String count(BsonDocument in, String field) {
    return String.format(Locale.ROOT, "%,d", number(in, field));
  }

  static String bytes(long bytes) {
    return ByteSize.text(bytes, 10);
  }

  /** A duration by its two largest units, such as {@code 1.48s} or {@code 2m23s}. */
  static String duration(long millis) {
    if (millis < MINUTE) {
      return String.format(Locale.ROOT, "%.2fs", millis / (double) SECOND);
    }
    if (millis < HOUR) {
      return millis / MINUTE + "m" + millis % MINUTE / SECOND + "s";
    }
    return millis < DAY
        ? millis / HOUR + "h" + millis % HOUR / MINUTE + "m"
        : millis / DAY + "d" + millis % DAY / HOUR + "h";
  }

  /** The time since an event, or {@code never}. */
  static String ago(BsonDocument in, String field) {
    return in.isNumber(field) ? duration(number(in, field)) : "never";
  }

  /** The lag of a link in documents and, if it is behind, in time; {@code ?} if it is unknown. */
  static String lag(BsonDocument link) {
    if (!link.isNumber("lag")) {
      return "?";
    }
    double seconds = link.isNumber("lagSeconds") ? link.getNumber("lagSeconds").doubleValue() : 0;
    return count(link, "lag")
        + (seconds > 0 ? " (" + duration(Math.round(seconds * SECOND)) + ")" : "");
  }

  /** The deleted documents of a collection; {@code ?} if their number is unknown. */
  static String deleted(BsonDocument collection) {
    return collection.isNull("deleted") ? "?" : count(collection, "deleted");
  }
}
