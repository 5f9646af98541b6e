// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The part of a {@link KeepRule} that goes by time: a window in which every moment stays, and the
 * last backup of each day, week and month, as in restic's {@code forget}. Zero turns a part off.
 *
 * @param windowMillis how far back every moment stays
 * @param daily for how many of the latest days with a backup, in UTC
 * @param weekly likewise for weeks from Monday
 */
public record KeepTimes(long windowMillis, int daily, int weekly, int monthly) {
  public static final KeepTimes NONE = new KeepTimes(0, 0, 0, 0);

  /** A shorter pause between two backups is never taken for the leap of a clock. */
  private static final long MIN_LEAP_MILLIS = Duration.ofHours(36).toMillis();

  boolean areGiven() {
    return !equals(NONE);
  }

  /**
   * The index of the newest backup that is older than the window; 0 if there is none.
   *
   * <p>A clock that leaps would make all backups old at once. So a backup must be old by the clock
   * of the tool, and also by the steps from one backup to the next. A step that is far longer than
   * all others does not count, since the tool may share its clock with the source.
   */
  static int windowStart(List<KeepRule.Backup> backups, long windowMillis, long toolMillis) {
    long now = now(backups, toolMillis);
    long sum = 0;
    long longest = 0;
    long second = 0;
    for (int place = backups.size() - 2; place > 0; place--) {
      long date = backups.get(place).date(now);
      long step = Math.max(0, backups.get(place + 1).date(now) - date);
      sum += step;
      second = Math.max(second, Math.min(longest, step));
      longest = Math.max(longest, step);
      long leap = longest > Math.max(MIN_LEAP_MILLIS, 2 * second) ? longest : 0;
      if (Math.min(now - date, sum - leap) >= windowMillis) {
        return place;
      }
    }
    return 0;
  }

  private static long now(List<KeepRule.Backup> backups, long toolMillis) {
    return Math.min(backups.getLast().millis(), toolMillis);
  }

  /** The names of the backups that stand for a period, each with the longest such period. */
  Map<String, String> periodic(List<KeepRule.Backup> backups, long toolMillis) {
    long now = now(backups, toolMillis);
    Map<String, String> kept = new HashMap<>();
    lastOfEach(daily, day -> day, backups, now).forEach(name -> kept.put(name, "daily"));
    lastOfEach(weekly, day -> day.with(DayOfWeek.MONDAY), backups, now)
        .forEach(name -> kept.put(name, "weekly"));
    lastOfEach(monthly, day -> day.withDayOfMonth(1), backups, now)
        .forEach(name -> kept.put(name, "monthly"));
    return kept;
  }

  /** While there are too few periods, the oldest backup stays too. */
  private static List<String> lastOfEach(
      int count, UnaryOperator<LocalDate> firstDay, List<KeepRule.Backup> backups, long now) {
    Set<LocalDate> periods = new HashSet<>();
    List<String> names = new ArrayList<>();
    for (int place = backups.size() - 1; place >= 0 && periods.size() < count; place--) {
      Instant date = Instant.ofEpochMilli(backups.get(place).date(now));
      if (periods.add(firstDay.apply(LocalDate.ofInstant(date, ZoneOffset.UTC))) || place == 0) {
        names.add(backups.get(place).name());
      }
    }
    return names;
  }
}
