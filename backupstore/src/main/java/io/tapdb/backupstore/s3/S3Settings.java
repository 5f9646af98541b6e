// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * How a tool uses S3.
 *
 * @param environment the variables of the process
 * @param patience for how long a request is repeated while the server is away or throttles
 * @param persists whether there is no such limit once the server has answered
 * @param contentIsSealed whether the objects are authenticated anyway, so that signing their
 *     content would add nothing
 * @param warn is told when requests begin to be repeated, and of what the server lacks
 */
public record S3Settings(
    Map<String, String> environment,
    S3Storage storage,
    Duration patience,
    boolean persists,
    boolean contentIsSealed,
    Consumer<String> warn) {
  /** The first of these variables that is not blank. */
  Optional<String> variable(String... names) {
    return Stream.of(names)
        .map(name -> environment.getOrDefault(name, "").strip())
        .filter(value -> !value.isEmpty())
        .findFirst();
  }

  /** Leaves out the environment, which has secrets. */
  @Override
  public String toString() {
    return "S3 with a patience of " + patience;
  }
}
