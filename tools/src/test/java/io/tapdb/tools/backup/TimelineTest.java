// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The picture that {@code restore --check} draws. */
class TimelineTest {
  private static long at(String time) {
    return Instant.parse("2027-05-" + time + ":00.500Z").toEpochMilli();
  }

  private static Timeline.Point backup(String name, boolean sound, String moment, String reach) {
    return new Timeline.Point(name, sound, at(moment) - 5000, at(moment), at(reach));
  }

  @Test
  void coveredStretchesAndGapsLieBetweenTheBackups() {
    List<String> lines =
        Timeline.lines(
            List.of(
                backup("A", true, "01T02:30", "01T02:30"),
                backup("B", true, "04T03:30", "05T14:00"),
                backup("C", true, "05T02:30", "05T14:00"),
                backup("D", false, "05T14:20", "06T09:00"),
                backup("E", true, "06T02:30", "06T09:00")));

    assertThat(String.join("\n", lines).stripIndent() + "\n")
        .isEqualTo(
            """
            2027-05-01T02:30:00.500Z  * backup A
                                      :   GAP of 3 d 1 h
            2027-05-04T03:30:00.500Z  * backup B
                                      |   any moment of 23 h 0 min
            2027-05-05T02:30:00.500Z  * backup C
                                      |   any moment of 11 h 30 min
            2027-05-05T14:00:00.500Z  * end of the oplog
                                      :   GAP of 20 min 0 s
            2027-05-05T14:20:00.500Z  * DAMAGED backup D
                                      :   GAP of 12 h 10 min
            2027-05-06T02:30:00.500Z  * backup E
                                      |   any moment of 6 h 30 min
            2027-05-06T09:00:00.500Z  * end of the oplog
            """);
  }

  @Test
  void theOplogLeadsPastADamagedBackup() {
    assertThat(
            Timeline.lines(
                List.of(
                    backup("A", true, "01T02:30", "03T02:30"),
                    backup("B", false, "02T02:30", "03T02:30"))))
        .noneMatch(line -> line.contains("GAP"))
        .last()
        .asString()
        .endsWith("end of the oplog");
  }

  @Test
  void aTimeWithoutWritesBetweenTwoBackupsIsNoGap() {
    Timeline.Point idle =
        new Timeline.Point("B", true, at("01T01:00"), at("02T02:30"), at("02T02:30"));

    assertThat(Timeline.lines(List.of(backup("A", true, "01T02:30", "01T02:30"), idle)))
        .hasSize(3)
        .anyMatch(line -> line.endsWith("any moment of 24 h 0 min"));
  }
}
