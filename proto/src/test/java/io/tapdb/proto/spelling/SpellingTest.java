// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.spelling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpellingTest {
  private static final List<String> OPTIONS = List.of("--count", "--interval", "-h", "--help");

  @ParameterizedTest
  @ValueSource(strings = {"--cuont", "--coun", "--countt", "--xount", "--cont", "--COUNT"})
  void findsTheOptionThatWasMeant(String typed) {
    assertThat(Spelling.nearest(typed, OPTIONS, 1)).contains("--count");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--port", "", "--c", "-x", "--tnuoc"})
  void doesNotGuess(String typed) {
    assertThat(Spelling.nearest(typed, OPTIONS, 1)).isEmpty();
    assertThat(Spelling.nearest(typed, OPTIONS)).isEmpty();
  }

  @Test
  void aLongerNameMayHaveMoreErrorsOrLackItsEnd() {
    assertThat(Spelling.nearest("--intrevall", OPTIONS)).contains("--interval");
    assertThat(Spelling.nearest("--intrevall", OPTIONS, 1)).isEmpty();
    assertThat(Spelling.nearest("--inte", OPTIONS, 1)).contains("--interval");
  }

  @Test
  void theFewestErrorsWinAndThenTheAlphabet() {
    assertThat(Spelling.nearest("PORT", List.of("portal", "port", "part"))).contains("port");
    assertThat(Spelling.nearest("pxrt", List.of("port", "part"))).contains("part");
  }
}
