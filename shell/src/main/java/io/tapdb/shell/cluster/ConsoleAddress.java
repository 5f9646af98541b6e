// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds in the log of a member where it serves its console. */
final class ConsoleAddress {
  private static final Pattern STARTING = Pattern.compile("\"id\": ?4615611,");
  private static final Pattern SERVING =
      Pattern.compile("\"id\": ?7313000,.*\"url\": ?\"(https?://[\\w.-]+:\\d+/)\"");

  private ConsoleAddress() {}

  /** The address at the node's last start; empty if it had none, or the log was rotated since. */
  static Optional<URI> in(Path log) {
    // any bytes are valid in this charset, also those of a line that a crash has cut
    try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
      return lines
          .filter(line -> line.contains("CONTROL"))
          .filter(STARTING.asPredicate().or(SERVING.asPredicate()))
          .reduce((earlier, later) -> later)
          .map(SERVING::matcher)
          .filter(Matcher::find)
          .map(found -> URI.create(found.group(1)));
    } catch (IOException | UncheckedIOException none) {
      return Optional.empty();
    }
  }
}
