// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PositionTest {
  private static final long AT = 1734789000L << 32 | 3;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1734789000:3",
        " 1734789000:3 ",
        "(1734789000:3, t12)",
        "1734789000:3 (term 12, 2024-12-21T13:50:00Z)",
        "Timestamp(1734789000, 3)",
        "Timestamp(1734789000,3)",
        "{\"$timestamp\": {\"t\": 1734789000, \"i\": 3}}",
        "{\"ts\": {\"$timestamp\": {\"t\": 1734789000, \"i\": 3}}, \"t\": 12}",
        "{ ts: Timestamp({ t: 1734789000, i: 3 }), t: Long('12') }",
        "{t: 1734789000, i: 3}"
      })
  void everySpellingOfAnOptimeIsUnderstood(String text) {
    assertThat(Position.parse(text)).isEqualTo(new Position(AT, AT));
  }

  @Test
  void aTimeMeansAllEntriesOfItsSecond() {
    Position second = new Position(AT - 3, AT - 3 | 0xffffffffL);
    assertThat(Position.parse("1734789000")).isEqualTo(second);
    assertThat(Position.parse("2024-12-21T13:50:00Z")).isEqualTo(second);
    assertThat(Position.parse("0").first()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "now",
        "1:2:3",
        "4294967296:1",
        "1:4294967296",
        "99999999999:1",
        "-5",
        "/data"
      })
  void anythingElseIsRefusedWithExamples(String text) {
    assertThatThrownBy(() -> Position.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("1734789000:3");
  }
}
