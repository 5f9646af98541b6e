// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The settings of a configuration file as it has them.
 *
 * @param values by the full path of each key, with dots
 * @param lines where each key is, from 1
 */
record ConfigSettings(Path path, Map<String, String> values, Map<String, Integer> lines) {

  /** Adds a setting whose line is noted; a second value for a key would silently undo the first. */
  void put(String key, String value) throws IOException {
    String before = values.put(key, value);
    if (before != null && !before.equals(value)) {
      throw refused("sets " + key + " a second time", key, "");
    }
  }

  /** An error with the line of a key. */
  IOException refused(String what, String key, String advice) {
    Integer line = lines.get(key);
    return new IOException(
        "the configuration file "
            + path
            + " "
            + what
            + (line == null ? "" : " in line " + line)
            + advice);
  }
}
