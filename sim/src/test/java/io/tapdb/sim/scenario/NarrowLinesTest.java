// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.message.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members behind lines on which one message takes longer than any time limit. */
class NarrowLinesTest {
  private static final long BYTES_PER_SECOND = 3000;
  private static final int LARGE_BYTES = 200_000;
  private static final long CROSSING_MILLIS = LARGE_BYTES * 1000L / BYTES_PER_SECOND;

  private static void insertLarge(TestMember primary) {
    String text = "x".repeat(LARGE_BYTES);
    primary.ok("{insert: 'a', documents: [{s: '" + text + "'}], writeConcern: {w: 1}}");
  }

  private static TestMember otherThan(TestSet set, TestMember primary) {
    return set.member(set.member(0) == primary ? 1 : 0);
  }

  private static List<String> problems(TestMember member) {
    return member.ok("admin", "{replSetHealth: 1}").get("problems").doc().documents().stream()
        .map(each -> each.get("problem").string())
        .toList();
  }

  @Test
  void aLargeDocumentCrossesOnceWithoutAnElectionAndHealthNamesTheLine() {
    try (TestSet set = TestSet.of(2).initiate()) {
      set.advance(5000);
      TestMember primary = set.primary();
      TestMember far = otherThan(set, primary);
      long term = primary.node().membership().view().term();
      set.narrowLinesTo(far, BYTES_PER_SECOND);
      insertLarge(primary);
      set.advance(CROSSING_MILLIS / 2);
      assertThat(problems(far)).contains("lineTooSlow").doesNotContain("oplogNotArriving");
      assertThat(lines(far)).singleElement().matches(line -> line.get("busyPercent").int32() > 80);
      set.until(() -> far.documents("test", "a").size() == 1, CROSSING_MILLIS * 6 / 10);
      assertThat(primary.node().membership().view().term()).isEqualTo(term);
      set.advance(10_000);
      assertThat(problems(far)).isEmpty();
    }
  }

  private static List<Doc> lines(TestMember member) {
    Doc repl = member.ok("admin", "{serverStatus: 1}").get("repl").doc();
    return repl.get("lines").doc().documents();
  }

  @Test
  void aLineThatDiesInTheMiddleOfAMessageIsNoticed() {
    try (TestSet set = TestSet.of(2).initiate()) {
      set.advance(5000);
      TestMember primary = set.primary();
      TestMember far = otherThan(set, primary);
      set.narrowLinesTo(far, BYTES_PER_SECOND);
      insertLarge(primary);
      set.advance(5000);
      set.separate(primary, far);
      set.until(() -> sourceOf(far).isEmpty(), 12_000);
    }
  }

  private static String sourceOf(TestMember member) {
    return member.ok("admin", "{replSetGetStatus: 1}").get("syncSourceHost").string();
  }

  @Test
  void anInitialSyncEndsInTheTimeThatItsBytesNeed() {
    try (TestSet set = TestSet.of(3).initiate()) {
      set.advance(5000);
      TestMember primary = set.primary();
      TestMember far = otherThan(set, primary);
      insertLarge(primary);
      // a copy fetches the last entry of its checkpoint too
      primary.ok("{insert: 'b', documents: [{}]}");
      set.advance(120_000);
      set.narrowLinesTo(far, BYTES_PER_SECOND);
      far.wipe();
      far.restart();
      set.until(() -> far.state() == MemberState.SECONDARY, CROSSING_MILLIS * 3 / 2);
      assertThat(far.documents("test", "a")).hasSize(1);
    }
  }
}
