// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.load;

import io.tapdb.harness.load.Targets;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The common options of benchmarks with targets. */
public final class ReportOptions {
  @Option(names = "--json", description = "file for the results")
  private Path json;

  @Option(names = "--trial", description = "a short trial run: missed targets are not failures")
  private boolean trial;

  /** An empty report for the benchmark with that name. */
  public Report report(String name) {
    return new Report(name, json, new Targets(trial));
  }
}
