// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.fitness.SearchFitness.Cause;
import io.tapdb.replica.fitness.SearchFitness.Facts;
import io.tapdb.replica.fitness.SearchFitness.Gap;
import io.tapdb.replica.fitness.SearchFitness.Other;
import io.tapdb.replica.fitness.SearchFitness.Reach;
import io.tapdb.replica.fitness.SearchFitness.Retry;
import io.tapdb.replica.fitness.SearchFitness.Verdict;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Member 5 lacks one index. Each other member is a P or an S with its id, and then: + has the
 * index, - lacks it, ? has not said; r is a last resort, h is hidden, t has other tags.
 */
class SearchFitnessTest {
  private static Facts facts(String role, Cause cause, String others) {
    return new Facts(
        5,
        role.equals("P"),
        List.of(new Gap("i", cause)),
        Arrays.stream(others.split(" "))
            .filter(word -> !word.isEmpty())
            .map(SearchFitnessTest::other)
            .toList());
  }

  private static Other other(String word) {
    return new Other(
        word.charAt(1) - '0',
        word.startsWith("P"),
        word.contains("r"),
        !word.contains("h"),
        !word.contains("t"),
        word.contains("?") ? Map.of() : Map.of("i", word.contains("+")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # role | cause | others | last resort | offered | ready
          S | REBUILD     | P0+ S1+   | true  | false | false
          S | REBUILD     | P0? S1?   | true  | false | false
          S | REBUILD     | P0- S1+   | true  | false | false
          # reads that must go to a secondary have no other
          S | REBUILD     | P0+       | true  | true  | false
          S | REBUILD     | P0+ S1+h  | true  | true  | false
          S | REBUILD     | P0+ S1+t  | true  | true  | false
          S | REBUILD     | P0+ S9-r  | true  | true  | false
          S | REBUILD     | P0+ S1-r  | true  | false | false
          # nobody could answer instead
          S | REBUILD     | P0- S1-r  | true  | true  | false
          S | REBUILD     | ''        | true  | true  | false
          P | REBUILD     | S0+ S1-r  | true  | true  | true
          P | REBUILD     | S0- S1?   | false | true  | true
          P | REBUILD     | ''        | false | true  | true
          S | FIRST_BUILD | P0- S1?   | false | true  | true
          S | FIRST_BUILD | P0- S1+   | true  | true  | true
          P | FIRST_BUILD | S0+ S1+   | false | true  | true
          S | FAILURE     | P0- S1-   | false | true  | true
          S | FAILURE     | P0+ S1+   | true  | true  | true
          P | FAILURE     | S0+ S1+   | false | true  | true
          """)
  void theVerdict(
      String role, Cause cause, String others, boolean lastResort, boolean offered, boolean ready) {
    Verdict verdict = SearchFitness.of(facts(role, cause, others));
    assertThat(verdict).isEqualTo(new Verdict(lastResort, offered, ready, verdict.why()));
    assertThat(verdict.why().isEmpty()).isEqualTo(cause != Cause.REBUILD);
  }

  @Test
  void aMemberWithAllIndexesIsFit() {
    assertThat(SearchFitness.of(new Facts(5, false, List.of(), List.of(other("P0+")))))
        .isEqualTo(Verdict.FIT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          S | REBUILD     | P0+       | ALL         | ELSEWHERE
          S | REBUILD     | P0?       | ALL         | ELSEWHERE
          S | REBUILD     | P0+ S1-   | SECONDARIES | AGAIN
          S | REBUILD     | P0- S1+   | SECONDARIES | ELSEWHERE
          S | REBUILD     | P0- S1+h  | ALL         | AGAIN
          S | REBUILD     | P0+ S1+   | NONE        | AGAIN
          P | REBUILD     | S0+       | ALL         | AGAIN
          S | REBUILD     | P0- S1-   | ALL         | NEVER
          P | REBUILD     | ''        | NONE        | NEVER
          S | FIRST_BUILD | P0? S1?   | ALL         | NEVER
          S | FIRST_BUILD | P0+ S1?   | ALL         | ELSEWHERE
          S | FAILURE     | P0+       | ALL         | ELSEWHERE
          """)
  void theRetry(String role, Cause cause, String others, Reach reach, Retry expected) {
    Facts facts = facts(role, cause, others);
    assertThat(SearchFitness.retry(facts, facts.gaps().getFirst(), reach)).isEqualTo(expected);
  }
}
