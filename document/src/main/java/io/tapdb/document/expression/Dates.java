// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

/** Converts operands to dates and time zones. */
final class Dates {
  private static final long MAX_OFFSET_HOURS = 18;

  private Dates() {}

  /** The milliseconds of a date, timestamp or object id. */
  static long millis(Value value) {
    return millis(value, QueryErrorCode.NOT_COERCIBLE_TO_DATE);
  }

  static long millis(Value value, AnyErrorCode notDate) {
    return switch (value.type()) {
      case BsonTypes.DATE -> value.int64();
      case BsonTypes.TIMESTAMP -> (value.int64() >>> 32) * 1000;
      case BsonTypes.OBJECT_ID -> (value.objectId().getTimestamp() & 0xffffffffL) * 1000;
      default ->
          throw new TapdbException(
              notDate, "can't convert from BSON type " + BsonTypes.name(value.type()) + " to Date");
    };
  }

  static ZonedDateTime at(long millis, ZoneId zone) {
    return Instant.ofEpochMilli(millis).atZone(zone);
  }

  static long millis(ZonedDateTime moment) {
    try {
      return moment.toInstant().toEpochMilli();
    } catch (ArithmeticException tooFar) {
      throw overflow();
    }
  }

  static TapdbException overflow() {
    return new TapdbException(ErrorCode.OVERFLOW, "a date is out of range");
  }

  /** Whether an operand that was not omitted is null or missing. */
  static boolean anyNullish(Value[] operands) {
    for (Value operand : operands) {
      if (operand != null && operand.isNullish()) {
        return true;
      }
    }
    return false;
  }

  /**
   * The time zone that an operand names: an identifier of the time zone database or an offset such
   * as {@code +02:00}.
   *
   * @param zone null when omitted, which means UTC
   */
  static ZoneId zone(Value zone) {
    if (zone == null) {
      return ZoneOffset.UTC;
    }
    if (!zone.isString()) {
      throw new TapdbException(
          QueryErrorCode.TIME_ZONE_NOT_STRING,
          "timezone must evaluate to a string, found " + BsonTypes.name(zone.type()));
    }
    return zone(zone.string());
  }

  private static ZoneId zone(String name) {
    ZoneId offset = offset(name);
    if (offset != null) {
      return offset;
    }
    try {
      if (name.equals("UTC") || name.equals("Z")) {
        return ZoneOffset.UTC;
      }
      String full = ZoneId.SHORT_IDS.getOrDefault(name, name);
      if (ZoneId.getAvailableZoneIds().contains(full)) {
        return ZoneId.of(full);
      }
      if (name.length() == 3 && full.startsWith("-")) {
        return ZoneOffset.of(full);
      }
    } catch (DateTimeException noSuchZone) {
      throw unknown(name);
    }
    throw unknown(name);
  }

  private static TapdbException unknown(String name) {
    return new TapdbException(
        QueryErrorCode.UNKNOWN_TIME_ZONE, "unrecognized time zone identifier: \"" + name + "\"");
  }

  /** The offset {@code +hh}, {@code +hhmm} or {@code +hh:mm}, or null for any other text. */
  private static ZoneOffset offset(String name) {
    if (name.isEmpty() || (name.charAt(0) != '+' && name.charAt(0) != '-')) {
      return null;
    }
    String digits = name.substring(1);
    if (digits.length() == 5 && digits.charAt(2) == ':') {
      digits = digits.substring(0, 2) + digits.substring(3);
    }
    if ((digits.length() != 2 && digits.length() != 4)
        || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
      return null;
    }
    int hours = Integer.parseInt(digits.substring(0, 2));
    int minutes = digits.length() == 4 ? Integer.parseInt(digits.substring(2)) : 0;
    if (hours * 60 + minutes > MAX_OFFSET_HOURS * 60) {
      return null;
    }
    int sign = name.charAt(0) == '-' ? -1 : 1;
    return ZoneOffset.ofTotalSeconds(sign * (hours * 60 + minutes) * 60);
  }
}
