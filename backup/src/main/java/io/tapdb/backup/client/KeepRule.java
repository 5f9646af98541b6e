// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.TakenBy;
import java.time.Duration;
import java.util.List;

/**
 * Decides which backups a directory keeps when it is pruned: those that its number or its {@link
 * KeepTimes} ask for, and all if it has neither.
 *
 * <p>A number of backups stands for a time only if they come by a schedule. Those of a follower
 * come with the writes, and fastest after the very mistake that is to be undone. So only the
 * backups of commands count, and all stay that are newer than the last one counted.
 *
 * <p>A follower may be all there is, so it has to drop backups too. It counts at most one a day,
 * and keeps what a command would keep for as long as another command may come.
 *
 * @param count how many backups are counted; 0 if the rule has no number
 * @param dayMillis the length of a day, which only tests change
 */
public record KeepRule(int count, long dayMillis, KeepTimes times) {
  /** More than the pause of a monthly schedule. */
  private static final int PATIENCE_DAYS = 32;

  /**
   * What the rule knows of a backup.
   *
   * @param millis its moment, by the clock of its source
   * @param logicalMillis the timestamp of its last entry, which never goes back
   */
  record Backup(String name, long millis, long logicalMillis, TakenBy takenBy) {
    /** The timestamp corrects a clock that was behind, unless one that was ahead has spoilt it. */
    long date(long now) {
      return logicalMillis <= now ? Math.max(millis, logicalMillis) : millis;
    }
  }

  /** A rule that has only a number. */
  public KeepRule(int count, long dayMillis) {
    this(count, dayMillis, KeepTimes.NONE);
  }

  /** The rule of {@code --keep}. */
  public static KeepRule of(int count) {
    return new KeepRule(count, Duration.ofDays(1).toMillis());
  }

  /** The same rule, which also keeps by those times. */
  public KeepRule and(KeepTimes more) {
    return new KeepRule(count, dayMillis, more);
  }

  /** Whether it has neither a number nor times. */
  public boolean keepsAll() {
    return count == 0 && !times.areGiven();
  }

  /**
   * The backup from which on every backup and all of the oplog stay. Periods alone keep a day of
   * it, or the backup after a large mistake would stand for its day and remove the one before.
   */
  Backup windowStart(List<Backup> backups, boolean followed, long toolMillis) {
    int last = backups.size() - 1;
    int byCount =
        count == 0 && times.areGiven() ? last : backups.indexOf(oldestKept(backups, followed));
    long window =
        times.windowMillis() == 0 && count == 0 && followed ? dayMillis : times.windowMillis();
    int byTime = window == 0 ? last : KeepTimes.windowStart(backups, window, toolMillis);
    return backups.get(Math.min(byCount, byTime));
  }

  /**
   * The oldest backup that the number keeps. All after it stay too, and so does the oplog since.
   *
   * @param backups oldest first, and ending with the new one
   * @param followed whether the directory has an oplog, so that any backup that does not say who
   *     took it may be a follower's
   */
  Backup oldestKept(List<Backup> backups, boolean followed) {
    if (keepsAll()) {
      return backups.getFirst();
    }
    List<Backup> commanded = backups.stream().filter(each -> isCommanded(each, followed)).toList();
    List<Backup> counted =
        commanded.subList(Math.max(0, commanded.size() - count), commanded.size());
    int forCommands = counted.size() < count ? 0 : backups.indexOf(counted.getFirst());
    Backup newest = backups.getLast();
    if (newest.takenBy() != TakenBy.FOLLOWER) {
      return backups.get(forCommands);
    }
    int byDays = oldestOfDays(backups);
    return backups.get(awaitsCommand(counted, newest) ? Math.min(forCommands, byDays) : byDays);
  }

  private static boolean isCommanded(Backup backup, boolean followed) {
    return backup.takenBy() == TakenBy.COMMAND
        || (backup.takenBy() == TakenBy.UNKNOWN && !followed);
  }

  /** Going back from the new backup, one counts if it is a day older than the last that did. */
  private int oldestOfDays(List<Backup> backups) {
    long last = backups.getLast().millis();
    int days = 0;
    for (int place = backups.size() - 1; place > 0; place--) {
      if (backups.get(place).millis() <= last - dayMillis) {
        last = backups.get(place).millis();
        if (++days == count) {
          return place;
        }
      }
    }
    return 0;
  }

  /** The longer the past that commands have kept, the longer they may pause without losing it. */
  private boolean awaitsCommand(List<Backup> counted, Backup newest) {
    if (counted.isEmpty()) {
      return false;
    }
    long covered = Math.max(0, counted.getLast().millis() - counted.getFirst().millis());
    return newest.millis() - counted.getLast().millis() <= covered + PATIENCE_DAYS * dayMillis;
  }
}
