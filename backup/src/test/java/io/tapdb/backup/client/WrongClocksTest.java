// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import static io.tapdb.backup.client.ModelSource.DAY;
import static io.tapdb.backup.client.ModelSource.HOUR;
import static io.tapdb.backup.client.ModelSource.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.history.SpanReport.Span;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restores and keeping by time, after the clock of the source or the tool was wrong. */
class WrongClocksTest {
  private static final KeepRule ALL = KeepRule.of(0);

  @ParameterizedTest
  @CsvSource({"365, false", "365, true", "-365, false", "-2, true"})
  void theTimesAtWhichTheClockWasRightRestore(int days, boolean appends) throws IOException {
    ModelTools tools = new ModelTools(appends);
    var unused = tools.follow(ALL);
    tools.pass(2 * HOUR);
    tools.source.clockError = days * DAY;
    tools.pass(HOUR);
    tools.command(ALL);
    tools.pass(HOUR);
    tools.source.clockError = 0;
    tools.pass(2 * HOUR);
    assertThat(tools.restore(RestorePlanner.NEWEST).millis()).isEqualTo(tools.storedMillis);
    tools.command(ALL);
    tools.pass(2 * HOUR);

    for (int hour : List.of(1, 5, 7)) {
      assertThat(tools.restore(START + hour * HOUR).passedOver()).isEmpty();
    }
    assertThat(RestorePlan.until(tools.directory(), START + 3 * HOUR).doubts()).isNotEmpty();
    assertThat(tools.spans().all())
        .containsExactly(new Span(tools.done.getFirst().end().writtenMillis(), tools.storedMillis));
    assertThat(tools.source.reportedStored).isEqualTo(tools.storedMillis);
    assertThat(tools.warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"365, 0", "0, 365", "365, 365", "1, 0", "-365, 0", "0, -365", "-365, -365", "-3, 0"})
  void aWrongNightNeitherShortensNorEndsPruning(int sourceDays, int toolDays) throws IOException {
    ModelTools tools = new ModelTools(false);
    for (int night = 0; night < 16; night++) {
      tools.source.clockError = night == 6 ? sourceDays * DAY : 0;
      tools.source.toolClockError = night == 6 ? toolDays * DAY : 0;
      tools.write(1);
      tools.command(ModelTools.keepFor(4 * DAY));
      assertThat(tools.directory().names())
          .as("night %d", night)
          .hasSizeGreaterThan(Math.min(night, 4));
      tools.source.advance(DAY);
    }
    assertThat(tools.directory().names()).hasSize(5);
  }
}
