// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells people how to connect to a local set. Commands can be pasted into a terminal as they are,
 * and read the password from its file, so that it is never printed.
 *
 * @param directory the absolute path of the set
 * @param launcher the path of {@code tapdb}
 */
record Directions(Layout layout, Path directory, String launcher) {
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("Connect with TapDB's driver and tools, or with MongoDB's URI form:");
    lines.add("  " + uri("tapdb"));
    lines.add("  " + uri("mongodb"));
    String shell = word(launcher) + " shell " + word(uri("tapdb"));
    Path password = new LocalAccess(directory).passwordFile();
    if (layout.auth() && Files.exists(password)) {
      String read = "$(cat " + word(password.toString()) + ")";
      lines.add("Log in with -u " + LocalAccess.USER + "; its first password is in " + password);
      lines.add("Open the shell, or make a URI with the password for a program:");
      lines.add("  TAPDB_PASSWORD=" + read + " " + shell + " -u " + LocalAccess.USER);
      String login = "://" + LocalAccess.USER + ":" + read + "@";
      // MongoDB's tools would otherwise look for the user in the database that they work on
      lines.add("  export URI=\"" + uri("mongodb").replace("://", login) + "&authSource=admin\"");
    } else if (layout.auth()) {
      lines.add("Log in with -u and one of the users that the set has.");
    } else if (layout.tls()) {
      lines.add("Open the shell:");
      lines.add("  " + shell);
    }
    if (layout.tls()) {
      lines.add(
          "A browser warns of the console until it trusts this CA, which curl takes as --cacert:  "
              + new LocalTls(directory).caFile());
    }
    return lines;
  }

  private String uri(String scheme) {
    if (!layout.tls()) {
      return layout.uri(scheme, "");
    }
    String file =
        URLEncoder.encode(new LocalTls(directory).caFile().toString(), StandardCharsets.UTF_8)
            .replace("+", "%20")
            .replace("%2F", "/");
    return layout.uri(scheme, "") + "&tls=true&tlsCAFile=" + file;
  }

  /** A text as one word of a terminal's shell. */
  private static String word(String text) {
    return text.matches("[-\\w./]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
