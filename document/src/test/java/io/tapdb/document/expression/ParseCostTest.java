// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.CountingOperation;
import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import org.junit.jupiter.api.Test;

class ParseCostTest {
  private final CountingOperation operation = new CountingOperation();

  private static Value setting(int paths, int depth) {
    DocWriter update = new DocWriter().open("$set");
    for (int i = 0; i < paths; i++) {
      update.put("f" + i + ".x".repeat(depth), 1);
    }
    return Value.of(update.close().build());
  }

  @Test
  void theWordsOfTextAreAPatternButTheStageOfTheSameNameIsNone() {
    String words = "x".repeat(10_000);
    Value text = Value.of(new DocWriter().put("$search", words).build());
    Value stage = Value.of(new DocWriter().open("$search").put("query", words).close().build());
    assertThat(ParseCost.of(text)).isGreaterThan(100L * words.length());
    assertThat(ParseCost.of(stage)).isLessThan(2L * words.length());
  }

  @Test
  void aShortOperationGivesUpBeforeItParsesASmallTextIntoALargeTree() {
    operation.meter().limit(16);
    operation.parsing().cost().addUpdate(setting(50, 2));
    assertThat(operation.checks()).isZero();

    Value deep = setting(80, 90);
    assertThat(deep.length()).isLessThan(WouldBlock.SHORT_BYTES);
    assertThatThrownBy(() -> operation.parsing().cost().addUpdate(deep))
        .isInstanceOf(WouldBlock.class);
  }
}
