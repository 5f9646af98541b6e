// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.server.process.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The directory with the names and data of released versions. */
final class Released {
  static final Path ROOT = Path.of(System.getProperty("tapdb.root"));
  static final Path KEPT = ROOT.resolve("acceptance/src/test/resources/released");

  private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");

  /** Whether to record the current version as released. */
  static final boolean REWRITE = "rewrite".equals(System.getProperty("released"));

  private Released() {}

  /**
   * The version whose nodes the tests start: this one, or the version of the launcher in {@code
   * -Dperf.launcher}.
   */
  static String version() throws IOException {
    if (NodeUnderTest.launcher().isEmpty()) {
      return Version.TEXT;
    }
    Process asked = new ProcessBuilder(NodeUnderTest.launcher(), "--version").start();
    String line = new String(asked.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return VERSION.matcher(line).results().findFirst().orElseThrow().group();
  }
}
