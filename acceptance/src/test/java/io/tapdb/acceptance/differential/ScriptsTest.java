// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

/** The grammar of the scripts is well-formed. */
class ScriptsTest {
  @Test
  void everyRuleIsUsed() {
    assertThat(
            Stream.of("SCRIPT", "SERIES", "AROUND", "JAVASCRIPT")
                .flatMap(rule -> Search.SCRIPTS.reachableFrom(rule).keySet().stream()))
        .containsAll(Search.SCRIPTS.names());
  }

  @Test
  void aSeedAlwaysGivesTheSameCommandsAndTheirTextCanBeReadAgain() {
    for (long seed = 0; seed < 50; seed++) {
      assertThat(Search.script("SCRIPT", seed))
          .map(command -> BsonDocument.parse(Values.text(command)))
          .isEqualTo(Search.script("SCRIPT", seed));
    }
  }
}
