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
}
