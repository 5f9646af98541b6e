// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import io.tapdb.tools.definitions.Selection;
import io.tapdb.tools.migrate.catalog.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** The options that all commands of {@code tapdb migrate} have. */
final class MoveOptions {
  @Option(
      names = "--from",
      required = true,
      paramLabel = "URI",
      description = "the origin, as MongoDB's drivers take it")
  String from;

  @Option(names = "--to", paramLabel = "URI", description = "the target; only check can do without")
  String to;

  @Option(
      names = "--ns",
      paramLabel = "DB[.COLLECTION]",
      description = "only this; may be repeated (default: all, or what the move began with)")
  List<String> names = new ArrayList<>();

  @Option(
      names = "--exclude",
      paramLabel = "DB[.COLLECTION[.$INDEX]]",
      description = "leaves this out from now on, also on the way back; may be repeated")
  List<String> excluded = new ArrayList<>();

  @Option(names = "--no-users", description = "leaves users and roles out")
  boolean noUsers;

  @Option(
      names = "--max-rate",
      paramLabel = "MIB",
      description = "copies and compares at most so many MiB per second")
  double maxRate = Double.POSITIVE_INFINITY;

  @Option(names = "--json", description = "prints one JSON object a line")
  boolean json;

  @Option(names = "--no-progress", description = "prints lines instead of a bar")
  boolean noProgress;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "shows this text")
  boolean help;

  /** An option of {@code run} alone. */
  boolean dropsOldData;

  /** The names in the form by which a move is known. */
  List<String> chosen() {
    return List.copyOf(new TreeSet<>(names));
  }

  Scope scope() {
    return new Scope(new Selection(chosen()));
  }

  double bytesPerSecond() {
    return maxRate * (1 << 20);
  }
}
