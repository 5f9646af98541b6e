// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the format that mongod had before YAML: a line {@code option = value} for each option. */
final class PlainSettings {
  private static final Pattern LINE = Pattern.compile("([A-Za-z_][\\w.]*)\\s*=\\s*(.*)");

  private PlainSettings() {}

  /** Whether the first line with content has this format. */
  static boolean isPlain(String text) {
    return text.lines()
        .map(PlainSettings::content)
        .filter(line -> !line.isEmpty())
        .findFirst()
        .filter(line -> LINE.matcher(line).matches())
        .isPresent();
  }

  /** A line without its comment. */
  private static String content(String line) {
    int comment = line.indexOf('#');
    return (comment < 0 ? line : line.substring(0, comment)).strip();
  }

  static ConfigSettings read(Path path, String text) throws IOException {
    ConfigSettings settings = ConfigSettings.ofFile(path);
    List<String> lines = text.lines().map(PlainSettings::content).toList();
    for (int i = 0; i < lines.size(); i++) {
      Matcher line = LINE.matcher(lines.get(i));
      if (line.matches()) {
        add(settings, line.group(1), line.group(2).replaceAll("^\"(.*)\"$", "$1"), i + 1);
      } else if (!lines.get(i).isEmpty()) {
        throw new IOException(
            "the configuration file " + path + " has no option = value in line " + (i + 1));
      }
    }
    return settings;
  }

  private static void add(ConfigSettings settings, String option, String value, int line)
      throws IOException {
    String key = MongodOptions.key(option, value);
    settings.lines().put(key, line);
    // versions before 0.7.0 read the other spellings of "true" as "access control is on"
    if (option.equals("noauth")
        && !value.equals("true")
        && MongodOptions.isOn(settings, key, value)) {
      throw new IOException(
          "noauth in line "
              + line
              + " turns access control off; write noauth = true if that is meant");
    }
    MongodOptions.add(settings, option, value);
  }
}
