// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.shell.ToolRun;
import org.junit.jupiter.api.Test;

class MisspeltOptionsTest {
  @Test
  void toolsNameTheOption() {
    assertThat(ToolRun.of("stat", "--cuont=3").err()).contains("did you mean --count?");
  }

  @Test
  void aListWithSpacesIsExplained() {
    String uri = "tapdb://127.0.0.1:1/test";
    assertThat(
            ToolRun.of("export", uri, "--fields", "a,", "b,", "c", "d", "--collection", "c").err())
        .contains("--fields takes a list separated by commas, without spaces");
  }
}
