// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Goal: {@code .ci/release} passes only what has run. Method: it runs in a repository of its own,
 * in which the programs of its pieces are short scripts with planted faults.
 */
@Tag("full")
class ReleaseScriptTest {
  private static final Path ROOT = Path.of(System.getProperty("tapdb.root"));
  private static final String SKIPS = "source acceptance/skipped.sh; skipped ";

  @TempDir private Path project;

  private record Run(int code, String output) {}

  @BeforeEach
  void makeTheProject() throws Exception {
    for (String file :
        List.of(
            ".ci/release",
            ".ci/steps.sh",
            ".ci/outside.sh",
            ".ci/allowed-skips.txt",
            "acceptance/skipped.sh")) {
      Files.createDirectories(project.resolve(file).getParent());
      Files.copy(ROOT.resolve(file), project.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
    }
    for (String program : List.of("tapdb", ".ci/debian", ".ci/kubernetes")) {
      plant(program, "true");
    }
    plant("ATest.java", "@Tag(\"release\")");
    Run committed =
        run("git init -q && git add .ci && git -c user.name=a -c user.email=a commit -qm a");
    assertThat(committed.code).as(committed.output).isZero();
  }

  private void plant(String program, String commands) throws IOException {
    Path file = project.resolve(program);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/usr/bin/env bash\n" + commands + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** The variables name programs that are there already, so nothing is installed. */
  private Run run(String commands) throws IOException, InterruptedException {
    ProcessBuilder bash = new ProcessBuilder("bash", "-c", commands).directory(project.toFile());
    bash.environment().clear();
    bash.environment().put("PATH", project.resolve("bin") + ":" + System.getenv("PATH"));
    bash.environment().put("TAPDB_MONGOD", "mongod");
    bash.environment().put("TAPDB_S3_PROGRAMS", "s3");
    Process process = bash.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Run(process.waitFor(), output);
  }

  private String ends(String piece, String result) throws Exception {
    Run run = run(".ci/release " + piece);
    assertThat(run.output).containsPattern("\n  " + piece + " +" + result);
    assertThat(run.code).as(run.output).isEqualTo(result.equals("passed") ? 0 : 1);
    return run.output;
  }

  @ParameterizedTest
  @CsvSource({"run, .ci/run", "platforms-arm, acceptance/platforms/arm"})
  void aSkipFailsItsPieceUntilTheTestHasRun(String piece, String program) throws Exception {
    plant(program, SKIPS + "ATest 'a program is missing'");
    assertThat(ends(piece, "failed")).contains("NOT ALLOWED to skip ATest: a program is missing");
    plant(program, "true");
    assertThat(ends(piece, "passed")).doesNotContain("to skip");
  }

  @Test
  void aListedTestMayBeSkippedForItsReasonOnly() throws Exception {
    plant(".ci/run", SKIPS + "questions 'DOCUMENTS names no directory'");
    assertThat(ends("run", "passed")).contains("allowed to skip questions");
    plant(".ci/run", SKIPS + "questions 'npm is not there'");
    ends("run", "failed");
  }

  @ParameterizedTest
  @CsvSource({
    "echo '[INFO] Tests run: 1', passed",
    "echo '[ERROR] Tests run: 1', failed",
    "echo '[INFO] Tests are skipped.', failed",
    "echo '[INFO] Tests run: 1'; echo 'ATest: a reason' >>$TAPDB_SKIPPED, failed"
  })
  void mavenHasToRunItsTests(String maven, String result) throws Exception {
    plant("bin/mvn", maven);
    ends("tests-modules", result);
  }

  @ParameterizedTest
  @CsvSource({"0, passed", "1, failed", "2, failed"})
  void theBenchmarkHasToMeetItsTargets(int code, String result) throws Exception {
    plant("perf/bench", "exit " + code);
    ends("failover", result);
  }

  @Test
  void theResultsPassOnlyWithAllPiecesOnACleanCommit() throws Exception {
    String table = run(".ci/release --results").output;
    List<String> pieces =
        table
            .lines()
            .filter(row -> row.contains("not run"))
            .map(row -> row.strip().split(" ")[0])
            .toList();
    assertThat(pieces).contains("run", "failover", "platforms-power-cuts");
    String passes =
        "results=target/ci-release/$(git describe --always --dirty --abbrev=40); mkdir -p $results;"
            + " for piece in %s; do echo 1 passed >$results/$piece; done; .ci/release --results";
    String all = String.join(" ", pieces);

    assertThat(run(passes.formatted(all.replace("run ", ""))).code).isOne();
    assertThat(run(passes.formatted(all)).code).isZero();
    assertThat(run("echo >>.ci/allowed-skips.txt; " + passes.formatted(all)).code).isOne();
  }
}
