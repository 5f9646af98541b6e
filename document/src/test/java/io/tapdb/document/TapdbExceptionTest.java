// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TapdbExceptionTest {
  private static String shown(String message) {
    return new TapdbException(ErrorCode.BAD_VALUE, message).getMessage();
  }

  @Test
  void aHugeValueIsLeftOutAndTheCauseStays() {
    String huge = "x".repeat(1 << 20);
    assertThat(shown("the id '" + huge + "' is too long")).isEqualTo("the id [...] is too long");
    assertThat(shown("no such id: " + huge)).isEqualTo("no such id: [...]");
    assertThat(shown(huge)).isEqualTo("[...]");
  }

  @Test
  void noWordIsCutInTwo() {
    String uri = "tapdb://user:secret@host";
    String shown = shown((uri + " ").repeat(10_000));
    assertThat(shown).hasSizeLessThan(32 * 1024);
    assertThat(shown.split(" ")).containsOnly(uri, "[...]");
  }
}
