// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cli;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Options of MongoDB's shell and tools for which the tools here have something else. */
public final class MongoOptions {
  private static final List<String> SERVER = List.of("--host", "--port", "--uri");
  private static final List<String> DETECTED = List.of("--jsonArray");

  private MongoOptions() {}

  /** What to write instead of the first such option among the unknown arguments. */
  public static Optional<String> instead(Collection<String> unknown) {
    return unknown.stream()
        .map(argument -> argument.split("=", 2)[0])
        .flatMap(name -> about(name).stream())
        .findFirst();
  }

  private static Optional<String> about(String name) {
    if (SERVER.contains(name)) {
      return Optional.of("name the server as tapdb://HOST:PORT/DB, without an option");
    }
    return DETECTED.contains(name)
        ? Optional.of("leave out " + name + ", as that is detected")
        : Optional.empty();
  }
}
