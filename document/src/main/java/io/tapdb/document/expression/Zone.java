// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time zone of a date operator; converts between dates and local times.
 *
 * @param shiftSeconds a fixed offset, which may exceed the 18 hours of a {@link ZoneOffset}
 */
record Zone(ZoneId region, int shiftSeconds) {
  static final Zone UTC = ofMinutes(0);

  private static final Pattern OFFSET = Pattern.compile("[+-](\\d\\d)(?::?(\\d\\d))?");
  private static final Set<String> REGIONS = ZoneId.getAvailableZoneIds();

  /** The names of the time zone database that Java leaves out. */
  private static final Map<String, String> ALIASES =
      Map.of("GMT+0", "GMT", "GMT-0", "GMT", "Factory", "GMT", "ROC", "Asia/Taipei");

  static Zone ofMinutes(int minutes) {
    return new Zone(ZoneOffset.UTC, minutes * 60);
  }

  /**
   * The zone that an operand names: one of the time zone database, or an offset {@code +hh}, {@code
   * +hhmm} or {@code +hh:mm}.
   *
   * @param operand null when omitted, which means UTC
   */
  static Zone of(Value operand) {
    if (operand == null) {
      return UTC;
    }
    String name =
        StringOperands.require(operand, QueryErrorCode.TIME_ZONE_NOT_STRING, "timezone").string();
    if (name.equals("UTC") || name.equals("Z")) {
      return UTC;
    }
    String full = ZoneId.SHORT_IDS.getOrDefault(name, ALIASES.getOrDefault(name, name));
    if (REGIONS.contains(full)) {
      return new Zone(ZoneId.of(full), 0);
    }
    Matcher offset = OFFSET.matcher(full);
    if (!offset.matches()) {
      throw new TapdbException(
          QueryErrorCode.UNKNOWN_TIME_ZONE, "unrecognized time zone identifier: \"" + name + "\"");
    }
    int minutes =
        Integer.parseInt(offset.group(1)) * 60
            + (offset.group(2) == null ? 0 : Integer.parseInt(offset.group(2)));
    return ofMinutes(full.startsWith("-") ? -minutes : minutes);
  }

  int offsetSeconds(long date) {
    return regionOffset(date).getTotalSeconds() + shiftSeconds;
  }

  /** The milliseconds until the local minute, hour or day ends, or until clocks are changed. */
  long restOf(DateUnit unit, long date) {
    long length = unit.millis();
    long rest = length - Math.floorMod(date % length + offsetSeconds(date) * 1000L, length);
    ZoneOffsetTransition change = region.getRules().nextTransition(Instant.ofEpochMilli(date));
    return change == null ? rest : Math.clamp(change.toEpochSecond() * 1000 - date, 1, rest);
  }

  private ZoneOffset regionOffset(long date) {
    return region.getRules().getOffset(Instant.ofEpochMilli(date));
  }

  LocalDateTime local(long date) {
    return LocalDateTime.ofInstant(Instant.ofEpochMilli(date).plusSeconds(shiftSeconds), region);
  }

  /**
   * The date of a local time; the later one if clocks show that time twice.
   *
   * @throws ArithmeticException if it is out of range
   */
  long date(LocalDateTime time) {
    return unshifted(time.atZone(region).withLaterOffsetAtOverlap());
  }

  /** The same, but a time that clocks show twice keeps the offset of another date. */
  long date(LocalDateTime time, long like) {
    return unshifted(ZonedDateTime.ofLocal(time, region, regionOffset(like)));
  }

  long startOf(LocalDate day) {
    return unshifted(day.atStartOfDay(region));
  }

  private long unshifted(ZonedDateTime time) {
    return time.toInstant().minusSeconds(shiftSeconds).toEpochMilli();
  }
}
