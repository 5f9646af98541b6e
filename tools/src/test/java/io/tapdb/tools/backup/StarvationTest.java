// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: a backup says when it waits for a processor, and not when it waits for anything else. */
class StarvationTest {
  private static final long SECOND = 1_000_000_000;

  private static Map<String, Starvation.Times> thread(String id, long running, long waiting) {
    return Map.of(id, new Starvation.Times(running * SECOND, waiting * SECOND));
  }

  @Test
  void aStarvedBackupWarnsEveryFiveMinutes() {
    Starvation watch = new Starvation(true, 0, thread("ended", 900, 900));
    assertThat(watch.look(180 * SECOND, thread("1", 2, 178)).orElseThrow())
        .contains("starved", "--full-speed");
    assertThat(watch.look(360 * SECOND, thread("1", 4, 356))).isEmpty();
    assertThat(watch.look(540 * SECOND, thread("1", 6, 534))).isPresent();
  }

  @Test
  void anIdleOrWorkingOneDoesNot() {
    Starvation watch = new Starvation(false, 0, Map.of());
    assertThat(watch.look(100 * SECOND, thread("1", 1, 9))).isEmpty();
    assertThat(watch.look(200 * SECOND, thread("1", 17, 93))).isEmpty();
    assertThat(watch.look(300 * SECOND, thread("1", 18, 192)).orElseThrow())
        .doesNotContain("--full-speed");
  }

  @Test
  void threadsWithoutStatisticsAreSkipped(@TempDir Path tasks) throws IOException {
    Files.createDirectory(tasks.resolve("7"));
    Files.writeString(Files.createDirectory(tasks.resolve("8")).resolve("schedstat"), "5 6 1\n");
    assertThat(Starvation.read(tasks)).isEqualTo(Map.of("8", new Starvation.Times(5, 6)));
    assertThat(Starvation.read(tasks.resolve("none"))).isEmpty();
  }
}
