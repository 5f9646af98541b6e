// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The settings of a configuration file or a command line as it has them.
 *
 * @param source where they are from, as errors call it
 * @param values by the full path of each key, with dots
 * @param lines where each key is in a file, from 1
 * @param options the option by which a command line has given each key
 */
record ConfigSettings(
    String source,
    Map<String, String> values,
    Map<String, Integer> lines,
    Map<String, String> options) {

  static ConfigSettings ofFile(Path path) {
    return new ConfigSettings(
        "the configuration file " + path, new LinkedHashMap<>(), new HashMap<>(), Map.of());
  }

  static ConfigSettings ofCommandLine() {
    return new ConfigSettings("the command line", new LinkedHashMap<>(), Map.of(), new HashMap<>());
  }

  /** Adds a setting whose place is noted; a second value for a key would undo the first. */
  void put(String key, String value) throws IOException {
    String before = values.put(key, value);
    if (before != null && !before.equals(value)) {
      throw refused("sets " + key + " a second time", key, "");
    }
  }

  /** A key as the user has written it. */
  String written(String key) {
    return options.getOrDefault(key, key);
  }

  /** An error with the line or the option of a key. */
  IOException refused(String what, String key, String advice) {
    String line = lines.containsKey(key) ? " in line " + lines.get(key) : "";
    String option = options.containsKey(key) ? " with " + options.get(key) : "";
    return new IOException(source + " " + what + line + option + advice);
  }
}
