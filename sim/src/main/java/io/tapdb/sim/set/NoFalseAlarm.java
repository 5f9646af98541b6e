// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.replica.compare.Comparison;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Members that compare their data never see two sums differ, not even for a moment. */
final class NoFalseAlarm implements Invariant {
  /** One pass follows the other, in ranges of a few documents. */
  static final Map<String, String> PARAMETERS =
      Map.of(
          "comparisonIntervalSecs", "1", "comparisonKBPerSec", "32", "comparisonTimePercent", "50");

  private final Coverage coverage;
  private final Set<Long> sizesOfPasses = new HashSet<>();

  NoFalseAlarm(Coverage coverage) {
    this.coverage = coverage;
  }

  @Override
  public List<String> after(SimMember member) {
    Comparison comparison = member.node().comparison();
    long entries = comparison.report().entries();
    if (entries > 0 && sizesOfPasses.add(entries)) {
      coverage.count(Coverage.Event.MEMBERS_COMPARED);
    }
    return comparison.unequalRanges() == 0
        ? List.of()
        : List.of(member + " has found a range in which the members differ");
  }
}
