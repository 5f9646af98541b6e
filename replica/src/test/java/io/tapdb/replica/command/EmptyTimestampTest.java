// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.TestNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An insert fills in empty timestamps, unless it restores a dump. */
class EmptyTimestampTest {
  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void areKeptIfTheRequestSaysSo(boolean bypasses, int empty) {
    String document = "{at: {$timestamp: {t: 0, i: 0}}}";
    try (TestNode node = TestNode.start()) {
      node.ok(
          "{insert: 'c', documents: ["
              + document
              + "], bypassEmptyTsReplacement: "
              + bypasses
              + "}");
      assertThat(node.find("{find: 'c', filter: " + document + "}")).hasSize(empty);
    }
  }
}
