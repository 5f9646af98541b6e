// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life;

import io.tapdb.replica.fitness.SearchFitness;
import io.tapdb.search.terms.TermAutomata;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.set.FaultKind;
import io.tapdb.testkit.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: ordinary lives find the faults that search had in 0.8.0. Method: each test restores one of
 * them.
 */
@Tag("release")
class PlantedSearchFaultsTest {
  private static final String OF_SECONDARY = "true,\n        offered,\n        false,";

  @Test
  void takeoverDuringRebuildIsFound() {
    assertFound(
        Mutant.of(SearchFitness.class, OF_SECONDARY, "false, offered, false,")
            .and(SearchFitness.class, "ofPrimary(isOutdone(facts, rebuilds))", "ofPrimary(false)"));
  }

  @Test
  void attractingSearchesDuringRebuildIsFound() {
    assertFound(Mutant.of(SearchFitness.class, OF_SECONDARY, "true, true, false,"));
  }

  @Test
  void readinessDuringRebuildIsFound() {
    MutantLives.with(Feature.SEARCH, FaultKind.SEARCH_FILE_LOSS)
        .from(4)
        .assertFound(
            Mutant.of(SearchFitness.class, OF_SECONDARY, "true, offered, true,"),
            Guarantee.SEARCH,
            Guarantee.HEALTH);
  }

  /** Lucene's highlighter holds the complete automata of all fuzzy words, in no account. */
  @Test
  void unchargedFuzzyAutomataAreFound() {
    assertFound(
        Mutant.of(
            TermAutomata.class,
            "return new NearTerms(",
            """
        patterns.put(word.key(), org.apache.lucene.search.FuzzyQuery.getFuzzyAutomaton(
            term.text(), fuzzy.maxEdits(), fuzzy.prefixLength(), true));
        return new NearTerms(
        """));
  }

  private static void assertFound(Mutant mutant) {
    MutantLives.with(Feature.SEARCH, FaultKind.SEARCH_FILE_LOSS)
        .from(4)
        .assertFound(mutant, Guarantee.SEARCH);
  }
}
