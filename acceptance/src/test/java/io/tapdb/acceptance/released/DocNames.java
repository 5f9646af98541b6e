// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names listed in the docs, which other tests compare with a real node: supported operators,
 * stages and options, the keys of the configuration file, the metrics and alerts.
 */
final class DocNames {
  private static final Pattern WORKS = Pattern.compile("\\| `(.+?)` \\| yes \\| .*");
  private static final Pattern ROW = Pattern.compile("\\| `([\\w.]+)` \\|.*");
  private static final Pattern ALERT = Pattern.compile("\\| \\[`(\\w+)`].*");

  private DocNames() {}

  static Set<String> today() throws IOException {
    Set<String> today = new TreeSet<>();
    add("reference", "compatibility", WORKS, today);
    add("reference", "configuration", ROW, today);
    add("reference", "metrics", ROW, today);
    add("operate", "metrics", ALERT, today);
    return today;
  }

  private static void add(String folder, String page, Pattern row, Set<String> today)
      throws IOException {
    List<String> lines =
        Files.readAllLines(Released.ROOT.resolve("docs/" + folder + "/" + page + ".md"));
    String section = "";
    for (String line : lines) {
      if (row == WORKS && line.startsWith("## ")) {
        // an operator and a stage may have the same name
        section = ", " + line.substring(3);
      }
      Matcher found = row.matcher(line);
      if (found.matches()) {
        for (String name : found.group(1).split("`, `", -1)) {
          today.add(page + section + ": " + name);
        }
      }
    }
  }
}
