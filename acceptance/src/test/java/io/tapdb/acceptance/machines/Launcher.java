// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * A {@code tapdb} for the machines. It runs the classes under test and builds nothing, or, with
 * {@code -Dtapdb.installed=FILE}, the installed launcher in that file.
 */
public final class Launcher {
  /** Keeps a node small, unless its sizes are given, as {@code tapdb cluster} does. */
  private static final String START =
      """
      #!/bin/sh
      case "$*" in start*--oplogSize*) ;; start*) set -- "$@" --oplogSize 990 ;; esac
      case "$*" in start*--cacheSizeMB*) ;; start*) set -- "$@" --cacheSizeMB 64 ;; esac
      """;

  private Launcher() {}

  /** Writes the script. */
  public static void write(Path file) throws IOException {
    String installed = System.getProperty("tapdb.installed");
    Files.writeString(file, START + (installed == null ? ofClasses() : ofInstalled(installed)));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private static String ofInstalled(String launcher) {
    return "exec '" + launcher + "' \"$@\"\n";
  }

  private static String ofClasses() {
    return """
        export JAVA_HOME='%s' TAPDB_CLASS_PATH='%s'
        TAPDB_JAVA_OPTS="-Xmx256m -XX:TieredStopAtLevel=1 -Dtapdb.launcher=$0" exec '%s/tapdb' "$@"
        """
        .formatted(
            System.getProperty("java.home"),
            absolute(System.getProperty("java.class.path")),
            System.getProperty("tapdb.root"));
  }

  /** The class path may be relative to the directory of this test. */
  public static String absolute(String classPath) {
    StringBuilder all = new StringBuilder();
    for (String each : classPath.split(":")) {
      all.append(all.isEmpty() ? "" : ":").append(Path.of(each).toAbsolutePath());
    }
    return all.toString();
  }
}
