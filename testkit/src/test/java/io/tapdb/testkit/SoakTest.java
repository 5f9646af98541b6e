// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class SoakTest {
  @Test
  void aShareIsNeverBelowTheMinimum() {
    assertThat(Soak.scale(3000, 10, 2)).isEqualTo(60);
    assertThat(Soak.scale(50, 6, 2)).isEqualTo(6);
    assertThat(Soak.scale(Integer.MAX_VALUE, 1, 100)).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void aShareThatIsNoPercentageIsRefused() {
    assertThat(Soak.parsePercent("1")).isEqualTo(1);
    assertThat(Soak.parsePercent("100")).isEqualTo(100);
    for (String text : List.of("", "0", "101", "0.5", "2%")) {
      assertThatThrownBy(() -> Soak.parsePercent(text))
          .hasMessageContainingAll("-Dsoak.percent", "'" + text + "'");
    }
  }
}
