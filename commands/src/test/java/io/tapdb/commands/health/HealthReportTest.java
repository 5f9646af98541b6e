// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import io.tapdb.replica.health.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HealthReportTest {
  private static final HealthReport WELL = HealthReport.of(List.of(), List.of(), false);

  private static HealthReport answered(HealthReport own, String reply) {
    return own.withPrimary("a:1", Json.parse(reply), "b:1");
  }

  @Test
  void aPrimaryOfAnEarlierVersionIsReportedWithWhatItCannotTell() {
    HealthReport report =
        answered(
            WELL,
            "{state: 'PRIMARY', problems: [{problem: 'fsyncLocked', text: 't', lockCount: 2}]}");

    assertThat(report.writesStopped()).isTrue();
    assertThat(report.problems().getFirst().numbers().get("lockCount").int32()).isEqualTo(2);
    assertThat(report.warnings()).extracting(Finding::problem).containsExactly("primaryOutdated");
  }

  @Test
  void aMemberThatHasSteppedDownDoesNotSpeakForTheSet() {
    HealthReport report = answered(WELL, "{state: 'SECONDARY', problems: []}");

    assertThat(report.problems()).extracting(Finding::problem).containsExactly("primarySilent");
  }

  @Test
  void writesThatWaitCountOnlyIfThePrimarySaysThatItIsForLong() {
    String waiting = "{state: 'PRIMARY', problems: [{problem: 'writesWaitForMembers', text: 't'";

    assertThat(answered(WELL, waiting + "}]}").problems()).isEmpty();
    assertThat(answered(WELL, waiting + ", longerThanMillis: 2000}]}").problems())
        .extracting(Finding::problem)
        .containsExactly("writesWaitForMembers");
  }

  @Test
  void aWarningAboutOneSearchIndexDoesNotHideThoseOfThePrimaryAboutOthers() {
    Finding low = new Finding("searchRecallLow", "mine", Json.parse("{ns: 'd.c', index: 'i'}"));
    HealthReport report =
        answered(
            HealthReport.of(List.of(), List.of(low), false),
            """
            {state: 'PRIMARY', writesStopped: false, warnings: [
              {problem: 'searchRecallLow', text: 'i', ns: 'd.c', index: 'i'},
              {problem: 'searchRecallLow', text: 'j', ns: 'd.c', index: 'j'}]}
            """);
    assertThat(report.warnings())
        .extracting(Finding::text)
        .containsExactly("mine", "the primary a:1 reports: j");
  }

  @Test
  void whatBothSeeIsListedOnce() {
    Finding down = new Finding("memberDown", "mine", Json.parse("{host: 'c:1'}"));
    HealthReport report =
        answered(
            HealthReport.of(List.of(down), List.of(), false),
            """
            {state: 'PRIMARY', writesStopped: false, problems: [
              {problem: 'memberDown', text: 'c', host: 'c:1'},
              {problem: 'memberDown', text: 'd', host: 'd:1'}]}
            """);

    assertThat(report.problems())
        .extracting(Finding::text)
        .containsExactly("mine", "the primary a:1 reports: d");
  }
}
