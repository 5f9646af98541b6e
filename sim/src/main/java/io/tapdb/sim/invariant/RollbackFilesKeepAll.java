// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.invariant;

import io.tapdb.document.bson.Doc;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Every document that the entries cut by a rollback had written is in a rollback file of that
 * member, as those entries left it.
 */
public record RollbackFilesKeepAll(LogMatching book, Coverage coverage) implements Invariant {
  @Override
  public List<String> after(SimMember member) {
    List<LoggedChange> cut = book.copy(member.place()).takeCut();
    if (cut.isEmpty()) {
      return List.of();
    }
    Set<Long> saved = new HashSet<>();
    for (Doc document : member.rolledBack()) {
      saved.addAll(LoggedChange.valuesIn(document));
    }
    List<String> problems = new ArrayList<>();
    for (LoggedChange last : lastOfEach(cut)) {
      for (long value : last.values()) {
        coverage.count(Coverage.Event.DOCUMENT_SAVED);
        if (!saved.contains(value)) {
          problems.add(
              member + " has rolled back the value " + value + ", and no file has kept it");
        }
      }
    }
    return problems;
  }

  private static Iterable<LoggedChange> lastOfEach(List<LoggedChange> changes) {
    Map<String, LoggedChange> last = new LinkedHashMap<>();
    for (LoggedChange change : changes) {
      if (change.isOfDocument()) {
        last.put(change.record(), change);
      }
    }
    return last.values();
  }
}
