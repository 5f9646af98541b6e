// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.kubernetes;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.acceptance.packages.Packages.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The programs that {@code .ci/kubernetes} installs. They never see the user's own clusters. */
record Programs(Path home) {
  static final Path PROJECT = Path.of(System.getProperty("tapdb.root"));
  static final Path CHART = PROJECT.resolve("dist/helm/tapdb");

  /** The option of Helm that gives values for all that the chart offers. */
  static final String COMPANY =
      " --values=" + PROJECT.resolve("acceptance/src/test/resources/kubernetes/company.yaml");

  static final String RELEASE_0_7_0 = "a20ae198";
  static final String RELEASE_0_8_0 = "712ec6ed";
  static final String RELEASE_0_9_0 = "1855e22e";

  Path kubeconfig() {
    return home.resolve("kubeconfig");
  }

  /**
   * Prepares a line of words without blanks, and further ones. Skips the test without the program.
   */
  ProcessBuilder command(String line, String... more) {
    List<String> words = new ArrayList<>(List.of(line.strip().split("\\s+")));
    Path program = PROJECT.resolve("target/kubernetes/bin").resolve(words.getFirst());
    assumeTrue(Files.isExecutable(program), program + " is missing; see .ci/kubernetes");
    words.set(0, program.toString());
    words.addAll(List.of(more));
    ProcessBuilder builder = new ProcessBuilder(words).directory(home.toFile());
    builder.environment().clear();
    builder.environment().put("HOME", home.toString());
    builder.environment().put("KUBECONFIG", kubeconfig().toString());
    return builder;
  }

  Run run(String line, String... more) throws IOException, InterruptedException {
    return Run.of(command(line, more));
  }

  /** Runs a command of Helm on the chart, with values as for {@code --set}. */
  Run helm(String command, String values) throws IOException, InterruptedException {
    return helm(command, values, CHART);
  }

  Run helm(String command, String values, Path chart) throws IOException, InterruptedException {
    return run(
        "helm " + command + " --namespace=shop --set=image.repository=tapdb," + values,
        chart.toString());
  }

  /** Unpacks the chart of a release. Skips the test in a checkout without that commit. */
  Path releasedChart(String commit) throws IOException, InterruptedException {
    String archive = home.resolve("released.tar").toString();
    ProcessBuilder git = new ProcessBuilder("git", "archive", "-o", archive, commit, "dist/helm");
    Run found = Run.of(git.directory(PROJECT.toFile()));
    assumeTrue(found.code() == 0, found.output());
    Run.of(new ProcessBuilder("tar", "-xf", archive, "-C", home.toString())).succeeded();
    return home.resolve("dist/helm/tapdb");
  }

  /** The objects of the release {@code db}. */
  Manifest render(String values) throws IOException, InterruptedException {
    return Manifest.parse(helm("template db", values).succeeded());
  }
}
