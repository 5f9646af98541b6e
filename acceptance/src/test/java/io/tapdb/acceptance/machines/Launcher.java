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
  private Launcher() {}

  /** Writes the script. */
  public static void write(Path file) throws IOException {
    String installed = System.getProperty("tapdb.installed");
    Files.writeString(file, installed == null ? ofClasses() : ofInstalled(installed));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private static String ofInstalled(String launcher) {
    return """
        #!/bin/sh
        case $1 in start) set -- "$@" --oplogSize 990 --cacheSizeMB 64 ;; esac
        exec '%s' "$@"
        """
        .replace("%s", launcher);
  }

  private static String ofClasses() {
    return """
        #!/bin/sh
        case $1 in
          start) shift; main=io.tapdb.server.Main; set -- "$@" --oplogSize 990 --cacheSizeMB 64 ;;
          backup | restore) main=io.tapdb.server.backup.Main ;;
          *) main=io.tapdb.shell.Main ;;
        esac
        JAVA_HOME='%s' exec '%s/tapdb' java -Xmx256m -XX:TieredStopAtLevel=1 -Dtapdb.launcher="$0" -cp '%s' $main "$@"
        """
        .formatted(
            System.getProperty("java.home"),
            System.getProperty("tapdb.root"),
            absolute(System.getProperty("java.class.path")));
  }

  /** The class path may be relative to the folder of this test. */
  private static String absolute(String classPath) {
    StringBuilder all = new StringBuilder();
    for (String each : classPath.split(":")) {
      all.append(all.isEmpty() ? "" : ":").append(Path.of(each).toAbsolutePath());
    }
    return all.toString();
  }
}
