// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.testkit.Mutant;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The promises of {@link BackupMonths} hold, and its checks find faults that break them. */
class BackupMonthsTest {
  @Test
  @Tag("full")
  void threeWeeks() {
    live(1, 21);
  }

  @Test
  @Tag("release")
  void threeMonths() {
    live(2, 90);
  }

  private static void live(int seeds, int days) {
    AtomicLong losses = new AtomicLong();
    Seeds.forEach(seeds, random -> losses.addAndGet(new BackupMonths(random).live(days)));
    Seeds.assertCovered(losses.get(), seeds);
  }

  /** What runs on the faulty code. */
  static final class Lives implements Runnable {
    @Override
    public void run() {
      live(30, 12);
    }
  }

  record Fault(String promise, Class<?> type, String sound, String faulty) {}

  static List<Fault> faults() {
    return List.of(
        new Fault(BackupMonths.RESTORES, Spans.class, "file.follows(before.entry())", "true"),
        new Fault(BackupMonths.RESTORES, Inventory.class, "!listed.readable()", "false"),
        new Fault(
            BackupMonths.RESTORES, Cut.class, "(millis > wanted)", "(millis > wanted + 600_000)"),
        new Fault(BackupMonths.KEEPS, KeepTimes.class, "return place;", "return place + 1;"),
        new Fault(BackupMonths.PRUNES, KeepTimes.class, "return place;", "return 0;"),
        new Fault(BackupMonths.QUIET, RootListing.class, "pruned.higher(name) != null", "false"),
        new Fault(BackupMonths.NOTICES, SpanWatch.class, "480_000", "1_800_000"),
        new Fault(
            BackupMonths.REPAIRS,
            SpanWatch.class,
            "backups.attempt();",
            "if (!isBroken) { backups.attempt(); }"));
  }

  @ParameterizedTest
  @MethodSource("faults")
  @Tag("release")
  void aPlantedFaultIsFound(Fault fault) {
    Mutant mutant = Mutant.of(fault.type, fault.sound, fault.faulty);
    assertThatThrownBy(() -> mutant.run(Lives.class)).hasMessageContaining(fault.promise);
  }
}
