// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The JVM flags of nodes. */
public final class JvmFlags {
  private static final String OF_LAUNCHER = "TAPDB_JAVA_OPTS";

  private JvmFlags() {}

  /** An environment in which the launcher adds these flags to its own and the user's. */
  public static Map<String, String> forLauncher(List<String> flags) {
    String users = System.getenv().getOrDefault(OF_LAUNCHER, "");
    return flags.isEmpty()
        ? Map.of()
        : Map.of(OF_LAUNCHER, (users + " " + String.join(" ", flags)).strip());
  }

  /**
   * The JVM flags of a running Java process, as reported by Linux: everything before the class
   * path.
   */
  static List<String> of(long pid) throws IOException {
    Path commandLine = Path.of("/proc", String.valueOf(pid), "cmdline");
    return of(Files.readString(commandLine, StandardCharsets.UTF_8));
  }

  static List<String> of(String commandLine) {
    List<String> words = List.of(commandLine.split("\0"));
    return words.subList(1, words.indexOf("-cp"));
  }
}
