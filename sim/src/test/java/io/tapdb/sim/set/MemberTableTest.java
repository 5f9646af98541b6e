// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.sim.PlantedFaults;
import io.tapdb.sim.report.Violation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goal: the end of the table shows what has led to a violation. Method: a planted bug. */
class MemberTableTest {
  private static final int TERMINAL_WIDTH = 80;

  private static List<String> rowsBefore(long seed) {
    List<String> rows = new ArrayList<>();
    SetSimulation.Settings settings =
        SetSimulation.Settings.of(seed).withMembers(3).withTable(rows::add);
    assertThat(catchThrowableOfType(Violation.class, () -> SetSimulation.run(settings)))
        .hasMessageContaining("CommitIsOnMajority");
    return rows;
  }

  @Test
  @Tag("full")
  void theLastRowShowsAnEntryThatIsCommittedOnOneDiskOnly() {
    PlantedFaults.committingAlone().run(MemberTableTest::assertLastRow);
  }

  private static void assertLastRow() {
    List<String> rows = rowsBefore(1);
    List<String> end = rows.subList(Math.max(0, rows.size() - 50), rows.size());
    assertThat(end).anyMatch(row -> row.matches(" +ms  m0 +m1 +m2"));
    assertThat(rows).allMatch(row -> row.length() <= TERMINAL_WIDTH);
    // durable and committed on the primary, while nobody else has it
    assertThat(end.getLast()).containsPattern("[Pp]1 0:5 = = +I1 none = = +I1 none = =");
  }
}
