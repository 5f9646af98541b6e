// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.product;

import static org.assertj.core.api.Assertions.assertThat;

import org.bson.BsonArray;
import org.junit.jupiter.api.Test;

class AnswerTest {
  private final BsonArray rows = BsonArray.parse("[{a: 1, b: 0.3}, {a: 2}]");
  private final BsonArray reversed = BsonArray.parse("[{a: 2}, {a: 1, b: 0.3}]");

  @Test
  void theOrderOfRowsCountsOnlyIfAsked() {
    assertThat(Answer.of(rows)).isEqualTo(Answer.of(reversed));
    assertThat(Answer.inOrder(rows)).isNotEqualTo(Answer.inOrder(reversed));
  }

  @Test
  void valuesCountButNotTheirLastDigitsOrTheOrderOfFields() {
    assertThat(Answer.inOrder(rows))
        .isEqualTo(Answer.inOrder(BsonArray.parse("[{b: 0.30000000000000004, a: 1}, {a: 2}]")))
        .isNotEqualTo(Answer.inOrder(BsonArray.parse("[{a: 1, b: 0.31}, {a: 2}]")));
  }
}
