// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.util.regex.Pattern;

/** Which values a key of the configuration file takes. */
enum ValueKind {
  FLAG("true or false", "true|false"),
  ENABLED("enabled or disabled", "enabled|disabled"),
  ROTATION("rename or reopen", "rename|reopen"),
  PROFILING("off, slowOp or all", "off|slowOp|all"),
  NUMBER("a number", "[-+]?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d+)?"),
  TEXT("text", "(?s).*");

  private final String description;
  private final Pattern values;

  ValueKind(String description, String values) {
    this.description = description;
    this.values = Pattern.compile(values);
  }

  boolean takes(String value) {
    return values.matcher(value).matches();
  }

  @Override
  public String toString() {
    return description;
  }
}
