// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim;

import io.tapdb.election.VoteRules;
import io.tapdb.replica.changestream.Watching;
import io.tapdb.replica.sync.Progress;
import io.tapdb.testkit.Mutant;

/** The faults that more than one test plants. */
public final class PlantedFaults {
  private PlantedFaults() {}

  /** The member's own check is broken too, so that those of the set have to find it. */
  public static Mutant votingTwice() {
    return Mutant.of(VoteRules.class, "last.term() == request.term()", "false")
        .and("io.tapdb.election.core.TermState", "vote.term() <= lastVote.term()", "false");
  }

  /** A primary takes its own disk for a majority. */
  public static Mutant committingAlone() {
    return Mutant.of(Progress.class, "opTimes, config.writeMajority()", "opTimes, 1");
  }

  /** Change streams and feeds show entries that can still be rolled back. */
  public static Mutant showingWhatIsNotCommitted() {
    return Mutant.of(Watching.class, "progress::stable", "() -> data.engine().published()");
  }
}
