// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClients;
import io.tapdb.acceptance.SharedSet;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.set.TestCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: the programs of {@code docs/start/first-steps.md} count on, without a gap or a repetition,
 * when the primary is killed. Method: each is saved and started as the page says. The tests tagged
 * {@code clients} also type the page's commands that download a driver.
 */
@ExtendWith(SharedSet.class)
class FirstStepsPageTest {
  private static final Path PAGE =
      Path.of(System.getProperty("tapdb.root"), "docs/start/first-steps.md");
  private static final String HOSTS = "127.0.0.1:27017,127.0.0.1:27018,127.0.0.1:27019";
  private static final Duration WITH_DOWNLOADS = Duration.ofMinutes(10);
  private static final int STEPS = 5;

  @TempDir private Path directory;

  @Test
  @Tag("full")
  void javaSurvivesAFailover(TestCluster set) throws Exception {
    // the build has the page's jars already
    Path lib = Files.createDirectory(directory.resolve("lib"));
    for (Class<?> inJar : List.of(MongoClients.class, MongoClientSettings.class, Document.class)) {
      Path jar = Path.of(inJar.getProtectionDomain().getCodeSource().getLocation().toURI());
      Files.copy(jar, lib.resolve(jar.getFileName()));
    }
    survivesAFailover(set, save("java").lines().toList().getLast());
  }

  @Test
  @Tag("clients")
  void javaSurvivesWithTheJarsThatThePageDownloads(TestCluster set) throws Exception {
    survivesAFailover(set, save("java"));
  }

  @Test
  @Tag("clients")
  void pythonSurvivesAFailover(TestCluster set) throws Exception {
    assumeTrue(succeeds("python3 -c 'import ensurepip'"), "Python has virtual environments");
    survivesAFailover(set, save("python"));
  }

  @Test
  @Tag("clients")
  void nodeSurvivesAFailover(TestCluster set) throws Exception {
    assumeTrue(succeeds("command -v npm node"), "npm is installed");
    survivesAFailover(set, save("js"));
  }

  /** Saves the program in a language, and returns the commands that follow it on the page. */
  private String save(String language) throws IOException {
    String blocks = "(?s)```" + language + "\n(\\S+ (\\S+)\n.*?)```.*?```sh\n(.*?)```";
    Matcher found = Pattern.compile(blocks).matcher(Files.readString(PAGE));
    assertThat(found.find()).as("the page has a program in " + language).isTrue();
    Files.writeString(directory.resolve(found.group(2)), found.group(1));
    return found.group(3);
  }

  private void survivesAFailover(TestCluster set, String commands) throws IOException {
    ProcessBuilder terminal = bash(commands);
    terminal.environment().put("URI", uri(set));
    try (ToolProcess program = ToolProcess.of(terminal)) {
      awaitMoreCounts(program);
      int primary = set.awaitPrimary();
      set.process(primary).kill();
      awaitMoreCounts(program);
      set.startMember(primary);
      set.awaitHealthy();
      awaitMoreCounts(program);

      List<String> counts = counts(program);
      assertThat(counts)
          .isEqualTo(IntStream.rangeClosed(1, counts.size()).mapToObj(n -> "count " + n).toList());
    }
  }

  /** The first connection string of the page, with the addresses of this set. */
  private static String uri(TestCluster set) throws IOException {
    Matcher found = Pattern.compile("export URI=\"(.*)\"").matcher(Files.readString(PAGE));
    assertThat(found.find()).as("the page has a connection string").isTrue();
    assertThat(found.group(1)).contains(HOSTS);
    return found.group(1).replace(HOSTS, String.join(",", set.host(0), set.host(1), set.host(2)));
  }

  private static void awaitMoreCounts(ToolProcess program) {
    int goal = counts(program).size() + STEPS;
    TestCluster.await(
        "count " + goal,
        WITH_DOWNLOADS,
        () -> counts(program).size() >= goal || program.hasSaidAll());
    assertThat(program.isAlive()).as("it runs, after printing %s", program.lines()).isTrue();
  }

  private static List<String> counts(ToolProcess program) {
    return program.lines().stream().filter(line -> line.startsWith("count ")).toList();
  }

  private boolean succeeds(String command) throws IOException, InterruptedException {
    try (ToolProcess probe = ToolProcess.of(bash(command))) {
      return probe.exitCode() == 0;
    }
  }

  /** A terminal in the test's directory, whose {@code java} is the one that runs the tests. */
  private ProcessBuilder bash(String commands) {
    ProcessBuilder bash = new ProcessBuilder("bash", "-ec", commands).directory(directory.toFile());
    Map<String, String> environment = bash.environment();
    Path java = Path.of(System.getProperty("java.home"), "bin");
    environment.put("PATH", java + File.pathSeparator + environment.get("PATH"));
    environment.put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");
    return bash;
  }
}
