// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos;

import io.tapdb.perf.node.NodeUnderTest;
import io.tapdb.perf.set.SetAccess;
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
  private static final int MOST_PROBLEMS = 20;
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
    SetKind shape =
        kind == null ? List.of(SetKind.values()).get((int) (seed % SetKind.values().length)) : kind;
    Path folder = Files.createTempDirectory("tapdb-chaos");
    String line =
        String.format(
            Locale.ROOT,
            "perf/bench chaos --seed %d --shape %s --minutes %s%s",
            seed,
            shape.name().toLowerCase(Locale.ROOT),
            minutes,
            auth ? " --auth" : "");
    System.out.println(line);
    Outcome outcome =
        new ChaosRun(
                seed,
                shape,
                Duration.ofMillis((long) (minutes * 60_000)),
                folder,
                auth ? SetAccess.withLogins(folder) : SetAccess.OPEN)
            .run();
    outcome.summary().forEach(System.out::println);
    if (outcome.problems().isEmpty()) {
      System.out.println(
          "nothing lost, nothing twice, nothing out of order; all members are equal");
    } else {
      outcome.problems().stream()
          .limit(MOST_PROBLEMS)
          .map(text -> text.substring(0, Math.min(LONGEST_PROBLEM, text.length())))
          .forEach(problem -> System.out.println("PROBLEM " + problem));
      System.out.println("again with: " + line);
    }
    if (keep || !outcome.problems().isEmpty()) {
      System.out.println("data and logs are in " + folder);
    } else {
      NodeUnderTest.delete(folder);
    }
    return outcome.problems().isEmpty() ? 0 : 1;
  }
}
