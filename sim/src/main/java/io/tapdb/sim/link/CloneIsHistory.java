// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.invariant.RecordHistory;
import io.tapdb.sim.invariant.RecordHistory.Records;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.MessageObserver;
import io.tapdb.sim.report.Coverage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Under its name a clone is never anything but one committed state of its origin, on any member;
 * and the reply to {@code cloneCollection} names that state.
 */
public final class CloneIsHistory implements Invariant, MessageObserver {
  static final Namespace CLONE = new Namespace(LinkOperator.COPIES, "clone");

  private final LinkedSet target;
  private final LinkedSet other;
  private final Coverage coverage;
  private final Map<Integer, List<Doc>> accepted = new HashMap<>();
  private final Map<Integer, Long> timestamps = new HashMap<>();

  /** By place, the state that the member has just answered with. */
  private final Map<Integer, Long> answers = new HashMap<>();

  CloneIsHistory(LinkedSet target, LinkedSet other, Coverage coverage) {
    this.target = target;
    this.other = other;
    this.coverage = coverage;
  }

  @Override
  public void asked(int asker, int asked, Doc command) {
    // only replies say something
  }

  @Override
  public void answered(int asker, int answerer, Doc command, Doc reply) {
    if (target.hasHostAt(answerer)
        && command.firstName().equals("cloneCollection")
        && reply.has("optime")) {
      coverage.count(Coverage.Event.CLONED);
      answers.put(answerer, reply.get("optime").doc().get("ts").int64());
    }
  }

  @Override
  public List<String> after(SimMember member) {
    Long answer = answers.remove(member.place());
    List<String> problems = new ArrayList<>();
    MemberData.use(
        member,
        engine -> {
          long timestamp = engine.published().timestamp();
          if (answer != null
              || !Objects.equals(timestamps.put(member.place(), timestamp), timestamp)) {
            try (ReadView view = MemberData.newest(engine)) {
              check(member, view, answer, problems);
            }
          }
        });
    return problems;
  }

  private void check(SimMember member, ReadView view, Long answer, List<String> problems) {
    CollectionEntry clone = view.find(CLONE);
    if (clone == null) {
      if (answer != null) {
        problems.add(member + " has reported a clone that it does not have");
      }
      return;
    }
    List<Doc> shown = List.copyOf(MemberData.records(view, clone).values());
    List<Doc> before = accepted.put(member.place(), shown);
    if (answer == null && before != null && RecordHistory.same(shown, before)) {
      return;
    }
    Records origin = other.history().at(RecordHistory.NOW).get(OriginWrites.ITEMS);
    Collection<Long> states = answer == null ? origin.changes().descendingSet() : List.of(answer);
    if (states.stream().noneMatch(state -> RecordHistory.same(shown, origin.at(state).values()))) {
      String wanted = answer == null ? "any state" : "the state that it has reported";
      problems.add(member + " has a clone that is not " + wanted + " of its origin: " + shown);
    }
  }
}
