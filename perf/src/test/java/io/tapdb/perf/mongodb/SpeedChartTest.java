// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.perf.mongodb.SpeedChart.Bar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpeedChartTest {
  @Test
  void onlyTrustedRowsOfBothSidesBecomeBars() {
    String printed =
        """
        == mongodb --warm-up=15
        1 KB: point read, 16 threads   8,921/s  6,741/s  135 us / 169 us  1.332 (1.152 to 1.369, 3 pairs)
        queue: early, after 30 s, 8 threads   1,500/s  367/s  830 us / 4.28 ms  4.081 (2.380 to 4.408, 3 pairs)
        new node: resident memory, idle   173 MB   206 MB   1.196 (1.188 to 1.261, 3 pairs)
        big: load with a random key   92.54 s   232.87 s   2.516 (2.516 to 2.516, 1 pairs)
        queue: late, after 600 s, 8 threads   1,402/s   899 us   13.99 ms
        queue: late, after 600 s, 8 threads, as a share of TapDB's in [early]: 0.9 (0.8 to 1.0, 3 pairs)
          MET     prices: load   1.172 (1.160 to 1.273, 3 pairs) (target: at least 1.00)
        """;

    assertThat(SpeedChart.bars(printed.lines().toList()))
        .containsExactly(
            new Bar("1 KB: point read, 16 threads", 1.332),
            new Bar("queue: early, after 30 s, 8 threads", 4.081),
            new Bar("new node: resident memory, idle", 1.196));
  }

  @Test
  void aSlowerRowPointsLeftAndItsNameStaysText() {
    assertThat(SpeedChart.svg(List.of(new Bar("a < b & c", 0.5))))
        .contains(">a &lt; b &amp; c<", "<rect x=\"432\" y=\"45\" width=\"52\"");
  }

  @Test
  void theChartOfTheManualShowsTheRecordedResults() throws IOException {
    Path root = Path.of(System.getProperty("tapdb.root"));
    List<String> results = Files.readAllLines(root.resolve("perf/results/mongodb.txt"));

    assertThat(root.resolve("docs/pictures/mongodb.svg"))
        .as("run perf/bench chart")
        .hasContent(SpeedChart.svg(SpeedChart.bars(results)));
  }
}
