// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.migrate;

import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.bson.Document;

/** Runs {@code tapdb migrate} between two URIs, and reads what it reports. */
public record Move(String from, String to) {
  /** The database of the target in which the tool keeps its position. */
  public static final String STATE = "tapdb_migrate";

  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /** Starts a subcommand. */
  public ToolProcess start(String command, String... options) throws IOException {
    Stream<String> common = Stream.of("migrate", command, "--from", from, "--to", to, "--json");
    return ToolProcess.start(Stream.concat(common, Stream.of(options)).toArray());
  }

  /** Runs a subcommand, which must end with that code. */
  public ToolProcess run(String command, int exitCode) throws IOException, InterruptedException {
    try (ToolProcess tool = start(command)) {
      awaitExit(tool, exitCode);
      return tool;
    }
  }

  /** The events of one kind that the tool has reported so far. */
  public static List<Document> events(ToolProcess tool, String kind) {
    return tool.lines().stream()
        .filter(line -> line.startsWith("{") && line.contains('"' + kind + '"'))
        .map(Document::parse)
        .filter(event -> kind.equals(event.get("event")))
        .toList();
  }

  /** Waits for the first event of a kind. */
  public static Document awaitEvent(ToolProcess tool, String kind) {
    await(tool, kind, () -> !events(tool, kind).isEmpty());
    return events(tool, kind).getFirst();
  }

  /** Waits until everything is copied and indexed. */
  public static void awaitFollowing(ToolProcess tool) {
    await(
        tool,
        "the end of the copy",
        () -> tool.lines().stream().anyMatch(line -> line.contains("\"following\"")));
  }

  public static void awaitExit(ToolProcess tool, int exitCode) throws InterruptedException {
    await(tool, "the end", () -> !tool.isAlive());
    if (tool.exitCode() != exitCode) {
      throw failure(tool, "exit code " + exitCode, null);
    }
  }

  /** Waits for something that the tool brings about, and fails at once if it ends before. */
  public static void await(ToolProcess tool, String what, BooleanSupplier condition) {
    try {
      TestCluster.await(what, TIMEOUT, () -> tool.hasSaidAll() || condition.getAsBoolean());
    } catch (IllegalStateException late) {
      throw failure(tool, what, late);
    }
    if (!condition.getAsBoolean()) {
      throw failure(tool, what, null);
    }
  }

  private static IllegalStateException failure(ToolProcess tool, String what, Exception cause) {
    List<String> said = new ArrayList<>(tool.lines());
    said.subList(0, Math.max(0, said.size() - 3)).removeIf(line -> line.contains("\"progress\""));
    return new IllegalStateException(
        "expected " + what + ", but the tool said:\n" + String.join("\n", said), cause);
  }
}
