// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import java.util.ArrayList;
import java.util.List;

/**
 * Commands that run {@code ./tapdb} as users do, but never build. They run the launcher's build if
 * it is current, because its class archive halves the time of a start, and else the test's classes.
 */
public final class TestLauncher {
  private TestLauncher() {}

  /**
   * The beginning of a command line, to which the caller adds options.
   *
   * @param name a command of the launcher, such as {@code start}
   * @param jvmFlags flags that take precedence over the launcher's
   */
  public static List<String> command(String name, List<String> jvmFlags) {
    String usersFlags = System.getenv().getOrDefault("TAPDB_JAVA_OPTS", "");
    return new ArrayList<>(
        List.of(
            "env",
            "JAVA_HOME=" + System.getProperty("java.home"),
            "TAPDB_CLASS_PATH=" + System.getProperty("java.class.path"),
            "TAPDB_JAVA_OPTS=" + usersFlags + " " + String.join(" ", jvmFlags),
            System.getProperty("tapdb.root") + "/tapdb",
            name));
  }
}
