// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.backup.client.KeepRule.Backup;
import io.tapdb.backup.source.TakenBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A backup is written as who took it (command, follower, unknown) and its moment in days. */
class KeepRuleTest {
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final long DAY = 24 * HOUR;
  private static final Map<Character, TakenBy> TAKERS =
      Map.of('c', TakenBy.COMMAND, 'f', TakenBy.FOLLOWER, 'u', TakenBy.UNKNOWN);

  private static Backup backup(String name) {
    long millis = Math.round(Double.parseDouble(name.substring(1)) * DAY);
    return new Backup(name, millis, millis, TAKERS.get(name.charAt(0)));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                               | keep | oplog | backups                    | oldest kept
          without a number all stay            | 0    | true  | c0 f1 c2 f300              | c0
          commands count, however close        | 2    | false | c0 c0.1 c0.2               | c0.1
          too few stay                         | 3    | false | c0 c1                      | c0
          one is the new one                   | 1    | true  | c0 f0.5 c1                 | c1
          a burst does not count               | 2    | true  | c0 c1 f1.5 f1.6 f1.7 c2    | c1
          nor do days between weekly commands  | 2    | true  | c0 c7 f8 f9 f10 f13 c14    | c7
          the first backup outlasts a burst    | 2    | true  | f0 f0.1 c0.2               | f0
          and goes when commands are enough    | 2    | true  | f0 c1 c2                   | c1
          a follower keeps what a command does | 2    | true  | c0 c7 c14 f15 f16 f17 f18  | c7
          also before there are enough         | 2    | true  | f0 c1 f2 f3 f4 f5          | f0
          also the only one                    | 1    | true  | f0 c1 f2 f3 f32            | c1
          and its days, if commands are close  | 2    | true  | f0 f1 f2 c2.8 c2.9 f3      | f1
          alone, it counts days                | 2    | true  | f0 f1 f2 f3                | f1
          of which a burst has none            | 1    | true  | f0 f1 f2.1 f2.2 f2.3       | f1
          nor has its first day                | 1    | true  | f0 f0.1 f0.2               | f0
          a day without a backup is not one    | 2    | true  | f0 f6 f12 f13 f13.1 f13.2  | f6
          commands that have ended lapse       | 2    | true  | c0 c1 f33 f34 f35          | f33
          as does a single one                 | 2    | true  | f0 c1 f32 f33 f34          | f32
          a missed month does not end a year   | 3    | true  | c0 c31 c62 f121 f122 f123 f124 | c0
          unmarked ones count without an oplog | 2    | false | u0 u1 c2                   | u1
          with one they may be of a follower   | 2    | true  | u0 u1 u1.5 c2              | u0
          and go when commands are enough      | 2    | true  | u0 u1 c2 u2.5 c3           | c2
          a follower counts their days         | 2    | true  | u0 u1 u2 u2.9 f3           | u1
          a leap of the clock is one day       | 3    | true  | f0 f1 f2 f3 f400           | f1
          a clock that fell back drops nothing | 1    | true  | f100 f101 f102 f5          | f100
          """)
  void theOldestBackupThatStays(
      String what, int keep, boolean followed, String names, String oldest) {
    List<Backup> backups = Stream.of(names.split(" ", -1)).map(KeepRuleTest::backup).toList();

    assertThat(KeepRule.of(keep).oldestKept(backups, followed).name()).as(what).isEqualTo(oldest);
  }

  /** 1 January 1970 was a Thursday. */
  @Test
  void theLastBackupOfEachPeriodStays() {
    List<Backup> backups =
        Stream.of("c0 c5 c30 c31 c52 c53 c58 c59 c60.2 f60.7 c63".split(" ", -1))
            .map(KeepRuleTest::backup)
            .toList();
    assertThat(new KeepTimes(0, 3, 0, 0).periodic(backups, 63 * DAY))
        .containsOnlyKeys("c63", "f60.7", "c59");
    assertThat(new KeepTimes(0, 0, 3, 0).periodic(backups, 63 * DAY))
        .containsOnlyKeys("c63", "c59", "c52");
    assertThat(new KeepTimes(0, 0, 0, 9).periodic(backups, 63 * DAY))
        .containsOnlyKeys("c63", "c58", "c30", "c0");
  }

  /** Half a year in which a follower takes a backup each day, and a dozen every other day. */
  @ParameterizedTest
  @CsvSource({"1, 0", "7, 0", "1, 1", "2, 1", "7, 1", "1, 7", "4, 7", "2, 31"})
  void theCoveredTimeIsNeitherShortenedNorEndless(int keep, int daysBetweenCommands) {
    Random random = new Random(keep);
    long period = Math.max(1, daysBetweenCommands) * DAY;
    long promised = daysBetweenCommands == 0 ? keep * DAY : (keep - 1) * period;
    List<Backup> backups = new ArrayList<>();
    for (long now = 0; now < 180 * DAY; now += HOUR) {
      boolean isCommanded = daysBetweenCommands > 0 && now % period == 0;
      if (isCommanded || now % DAY == 0 || (now / DAY % 2 == 1 && random.nextBoolean())) {
        backups.add(
            new Backup("" + now, now, now, isCommanded ? TakenBy.COMMAND : TakenBy.FOLLOWER));
        Backup oldest = KeepRule.of(keep).oldestKept(backups, true);
        backups.subList(0, backups.indexOf(oldest)).clear();

        long sinceCommand = daysBetweenCommands == 0 ? 0 : now % period;
        assertThat(now - oldest.millis())
            .isBetween(Math.min(now, promised + sinceCommand), 2L * keep * period);
      }
    }
  }
}
