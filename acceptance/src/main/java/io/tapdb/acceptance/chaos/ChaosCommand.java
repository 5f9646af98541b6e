// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos;

import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.set.SetAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Injects faults into a set of processes while clients work, both derived from a seed. At the end
 * it checks all replies for consistency and prints how to repeat the run.
 */
@Command(
    name = "chaos",
    description = "Injects faults into a set and checks that it keeps its guarantees.",
    mixinStandardHelpOptions = true)
public final class ChaosCommand implements Callable<Integer> {
  private static final int MAX_PROBLEMS = 20;
  private static final int LONGEST_PROBLEM = 4000;

  @Option(names = "--seed", description = "determines what happens (default: random)")
  private long seed = ThreadLocalRandom.current().nextLong(1, 1_000_000);

  @Option(
      names = "--shape",
      description = "${COMPLETION-CANDIDATES}: the kind of set (default: by the seed)")
  private SetKind kind;

  @Option(names = "--minutes", description = "duration of the faults (default: 5)")
  private double minutes = 5;

  @Option(names = "--auth", description = "members and clients have to log in")
  private boolean auth;

  @Option(names = "--links", description = "two sets, with links between them in both directions")
  private boolean links;

  @Option(
      names = "--rate",
      description = "the most operations per second of all clients (default: hardly any limit)")
  private int rate;

  @Option(
      names = "--peace",
      description = "the most seconds between two faults of a set (default: ${DEFAULT-VALUE})")
  private double peace = Schedule.LONGEST_PEACE_MILLIS / 1000.0;

  @Option(names = "--keep", description = "keeps data and logs even after a success")
  private boolean keep;

  public static void main(String[] arguments) {
    System.exit(
        new CommandLine(new ChaosCommand())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (rate < 0 || peace < 0.001 || (links && auth)) {
      System.err.println("chaos: --rate and --peace must be positive, and --links has no --auth");
      return 2;
    }
    SetKind shape =
        kind == null ? List.of(SetKind.values()).get((int) (seed % SetKind.values().length)) : kind;
    Path directory = Files.createTempDirectory("tapdb-chaos");
    String line = commandLine(shape);
    System.out.println(line);
    ChaosPlan plan = new ChaosPlan(seed, shape, ofSeconds(minutes * 60), rate, ofSeconds(peace));
    Outcome outcome =
        links
            ? new LinkedChaosRun(plan, directory).run()
            : new ChaosRun(plan, directory, auth ? SetAccess.withLogins(directory) : SetAccess.OPEN)
                .run();
    outcome.summary().forEach(System.out::println);
    if (outcome.problems().isEmpty()) {
      System.out.println(
          "nothing lost, nothing twice, nothing out of order; all members are equal");
    } else {
      outcome.problems().stream()
          .limit(MAX_PROBLEMS)
          .map(text -> text.substring(0, Math.min(LONGEST_PROBLEM, text.length())))
          .forEach(problem -> System.out.println("PROBLEM " + problem));
      System.out.println("again with: " + line);
    }
    if (keep || !outcome.problems().isEmpty()) {
      System.out.println("data and logs are in " + directory);
    } else {
      NodeUnderTest.delete(directory);
    }
    return outcome.problems().isEmpty() ? 0 : 1;
  }

  private String commandLine(SetKind shape) {
    return String.format(
        Locale.ROOT,
        "perf/bench chaos --seed %d --shape %s --minutes %s --rate %d --peace %s%s%s",
        seed,
        shape.name().toLowerCase(Locale.ROOT),
        minutes,
        rate,
        peace,
        links ? " --links" : "",
        auth ? " --auth" : "");
  }

  private static Duration ofSeconds(double seconds) {
    return Duration.ofMillis((long) (seconds * 1000));
  }
}
