// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.terms;

import io.tapdb.document.WorkMeter;
import io.tapdb.search.cost.SearchCost;
import org.apache.lucene.util.automaton.Automaton;
import org.apache.lucene.util.automaton.ByteRunnable;
import org.apache.lucene.util.automaton.CompiledAutomaton;

/** Counts its steps through terms: the search for the next match may pass all that a field has. */
final class MeteredAutomaton extends CompiledAutomaton {
  private static final int WORK_OF_STEP = 8;

  private final SearchCost cost;

  /** Makes the table of a deterministic automaton over bytes. */
  MeteredAutomaton(Automaton deterministic, SearchCost cost) {
    super(deterministic, /* finite= */ false, /* simplify= */ false, /* isBinary= */ true);
    this.cost = cost;
  }

  @Override
  public ByteRunnable getByteRunnable() {
    cost.check();
    WorkMeter meter = cost.meter();
    return new ByteRunnable() {
      @Override
      public int step(int state, int label) {
        meter.count(WORK_OF_STEP);
        return runAutomaton.step(state, label);
      }

      @Override
      public boolean isAccept(int state) {
        return runAutomaton.isAccept(state);
      }

      @Override
      public int getSize() {
        return runAutomaton.getSize();
      }
    };
  }
}
