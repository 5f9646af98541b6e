// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.invariant;

import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.port.SetView;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.SimNetwork;
import java.util.List;
import java.util.Optional;

/**
 * A committed entry is durable on a majority of the data-bearing voters, with all entries committed
 * before it. A primary advances the commit point only to an entry of its own term, and counts only
 * what members reported in that term.
 */
public record CommitIsOnMajority(LogMatching book, SimNetwork network) implements Invariant {
  @Override
  public List<String> after(SimMember member) {
    OpTime committed = member.committed();
    if (book.isCommitted(committed)) {
      return List.of();
    }
    if (!committed.isAfter(book.lastCommitted())) {
      return List.of(
          member
              + " regards "
              + committed
              + " as committed, which is not in the history of "
              + book.lastCommitted());
    }
    SetView view = member.view();
    String problem = counted(view, committed);
    if (problem == null) {
      problem = ofOwnTerm(view, committed);
    }
    if (problem == null) {
      problem = book.commit(committed);
    }
    return problem == null ? List.of() : List.of(member + ": " + problem);
  }

  private String counted(SetView view, OpTime committed) {
    Optional<SetConfig> config = view.config();
    if (config.isEmpty()) {
      return null;
    }
    int holders = 0;
    for (Member voter : config.get().dataVoters()) {
      int place = network.place(voter.host());
      if (place >= 0 && holds(book.copy(place), committed, view)) {
        holders++;
      }
    }
    int needed = config.get().writeMajority();
    return holders >= needed
        ? null
        : committed
            + " is regarded as committed and durable on "
            + holders
            + " of "
            + needed
            + " voters";
  }

  /**
   * Whether the member's copy of the entry counts. For a primary it does not if the member was in a
   * later term by then: it may have voted for a candidate without the entry.
   */
  private static boolean holds(LogMatching.Copy copy, OpTime committed, SetView view) {
    return view.state() == MemberState.PRIMARY
        ? copy.heldInTerm(committed, view.term())
        : copy.covers(committed);
  }

  private static String ofOwnTerm(SetView view, OpTime committed) {
    return view.state() == MemberState.PRIMARY && committed.term() != view.term()
        ? "the primary of term " + view.term() + " counted " + committed + " of an older term"
        : null;
  }
}
