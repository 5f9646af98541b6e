// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Draws the manual's chart from printed results, which may be those of several runs. */
@Command(
    name = "chart",
    description = "Draws the results of the part mongodb.",
    mixinStandardHelpOptions = true)
public final class ChartCommand implements Callable<Integer> {
  @Option(names = "--results", required = true, description = "file with what mongodb has printed")
  private Path results;

  @Option(names = "--svg", required = true, description = "file for the chart")
  private Path svg;

  @Override
  public Integer call() throws IOException {
    List<SpeedChart.Bar> bars = SpeedChart.bars(Files.readAllLines(results));
    if (bars.isEmpty()) {
      System.err.println("bench: " + results + " has no row that compares TapDB with MongoDB");
      return 1;
    }
    Files.writeString(svg, SpeedChart.svg(bars));
    return 0;
  }
}
