// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A variable that is not set must not switch access control or TLS off. */
class EmptyFlagsTest {
  @ParameterizedTest
  @ValueSource(strings = {"cluster start --auth= --members 0", "shell --tls=", "stat --ssl="})
  void anEmptyValueIsRefused(String arguments) {
    CommandLine line = Main.commandLine(arguments.split(" ")[0]);
    CommandLine.ParseResult parsed = line.parseArgs(arguments.split(" "));

    assertThatThrownBy(() -> line.getExecutionStrategy().execute(parsed))
        .hasMessageContaining("'' is not a boolean");
  }
}
