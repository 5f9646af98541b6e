// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * The transcripts in {@code src/test/resources/scenarios}. With {@code -Dscenarios=rewrite} the
 * expected transcripts are overwritten with the actual ones, to be reviewed as a diff.
 */
class ScenarioTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/scenarios");
  private static final boolean REWRITE = "rewrite".equals(System.getProperty("scenarios"));

  @TestFactory
  List<DynamicTest> everyScenarioGoesAsWritten() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      for (Path file : files.sorted().toList()) {
        tests.add(DynamicTest.dynamicTest(file.getFileName().toString(), () -> play(file)));
      }
    }
    assertThat(tests).hasSizeGreaterThan(10);
    return tests;
  }

  private static void play(Path file) throws IOException {
    String expected = Files.readString(file);
    String actual = Scenario.play(expected);
    if (REWRITE) {
      Files.writeString(file, actual);
    } else {
      assertThat(actual).isEqualTo(expected);
    }
  }
}
