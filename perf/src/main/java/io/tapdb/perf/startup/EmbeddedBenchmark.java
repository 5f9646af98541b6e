// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.startup;

import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs {@link EmbeddedStarts} in JVMs without flags: the first start is cold, the others warm. */
@Command(
    name = "embedded",
    description = "Measures how long an embedded set takes to accept writes.",
    mixinStandardHelpOptions = true)
public final class EmbeddedBenchmark implements Callable<Integer> {
  private static final int STARTS = 6;

  @Option(names = "--runs", description = "number of JVMs for each size of set (default: 5)")
  private int runs = 5;

  @Mixin private ReportOptions output;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Report report = output.report("embedded");
    measure(report, 1, 2, 0.3);
    measure(report, 3, 3, 3);
    return report.conclude();
  }

  private void measure(Report report, int members, double coldTarget, double warmTarget)
      throws IOException, InterruptedException {
    List<Double> cold = new ArrayList<>();
    List<Double> warm = new ArrayList<>();
    for (int run = 0; run < runs; run++) {
      List<Double> seconds = startsInOneJvm(members);
      cold.add(seconds.getFirst());
      warm.addAll(seconds.subList(1, STARTS));
    }
    judge(report, "set of " + members + ", cold JVM", cold, coldTarget);
    judge(report, "set of " + members + ", warm JVM", warm, warmTarget);
  }

  private static List<Double> startsInOneJvm(int members) throws IOException, InterruptedException {
    Process jvm =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                System.getProperty("java.class.path"),
                EmbeddedStarts.class.getName(),
                Integer.toString(members),
                Integer.toString(STARTS))
            .redirectErrorStream(true)
            .start();
    String printed = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (jvm.waitFor() != 0) {
      throw new IOException(printed);
    }
    return printed.lines().filter(line -> line.matches("[\\d.]+")).map(Double::valueOf).toList();
  }

  private static void judge(Report report, String name, List<Double> seconds, double target) {
    Collections.sort(seconds);
    report.add(new Document("name", name).append("seconds", seconds));
    report.targets().atMost(name + ": median", target, seconds.get(seconds.size() / 2), " s");
  }
}
