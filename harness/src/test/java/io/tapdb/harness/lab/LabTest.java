// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.harness.set.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lab carries, counts and drops packets, has no way out, and leaves no process behind. */
@Tag("full")
class LabTest {
  private static final int BYTES = 1_000_000;
  private static final Duration LONGEST = Duration.ofMinutes(1);

  @TempDir private Path directory;

  @BeforeAll
  static void needsALab() {
    Optional<String> obstacle = Lab.obstacle();
    assumeTrue(obstacle.isEmpty(), obstacle::get);
  }

  private static Crossing pour(Lab lab, int to) {
    Crossing crossing = new Stopwatch(lab, to).until(BYTES, LONGEST, lab.pour(1, to, BYTES));
    assertThat(crossing.hasEnded()).isTrue();
    return crossing;
  }

  @Test
  void bytesAreCountedWithTheHeadersOfEachPacket() throws IOException {
    try (Lab lab = new Lab(directory, 3)) {
      assertThat(pour(lab, 2).cost()).isBetween(1.03, 1.3);
      assertThat(lab.received(3)).isZero();
    }
  }

  @Test
  void aLossyLineDropsPacketsAndTcpRepeatsThem() throws IOException {
    try (Lab lab = new Lab(directory, 2)) {
      lab.connect(1, 2, new Line(100, 2, 0.05));
      pour(lab, 2);
      assertThat(lab.sent(1) - lab.received(2)).isGreaterThan(BYTES / 100);
    }
  }

  @Test
  void aDeadLineCarriesNothingUntilItIsRepaired() throws IOException {
    try (Lab lab = new Lab(directory, 3)) {
      lab.connect(1, 2, Line.DEAD);
      BooleanSupplier hasArrived = lab.pour(1, 2, BYTES);
      assertThat(Waiting.holdsWithin(LONGEST, Duration.ofMillis(5), () -> lab.sent(1) > 0))
          .isTrue();
      pour(lab, 3);
      assertThat(lab.received(2)).isZero();
      lab.connect(1, 2, Line.PERFECT);
      assertThat(new Stopwatch(lab, 2).until(BYTES, LONGEST, hasArrived).hasEnded()).isTrue();
    }
  }

  @Test
  void aHostHasOnlyTheRouteToItsNeighbours() throws IOException {
    try (Lab lab = new Lab(directory, 2)) {
      lab.start(2, "routes", List.of("ip", "route")).onExit().join();
      assertThat(lab.lastWords("routes")).hasLineCount(1).startsWith("192.0.2.0/24 dev lab");
      assertThatThrownBy(() -> lab.pour(1, 3, 1)).hasMessage("the lab has no host 3");
    }
  }

  @Test
  void processesEndWithTheLab() throws IOException {
    Process waiting;
    try (Lab lab = new Lab(directory, 1)) {
      waiting = lab.start(1, "waiting", List.of("cat"));
      assertThat(waiting.isAlive()).isTrue();
    }
    assertThat(waiting.isAlive()).isFalse();
  }
}
