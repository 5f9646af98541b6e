// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.dependency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.harness.node.NodeUnderTest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Goal: somebody who has a clone of this repository and the README uses the driver in a project of
 * their own. The clone has what was committed, not what was changed since.
 */
@Tag("release")
class DriverAsDependencyTest {
  private static final Path ROOT = Path.of(System.getProperty("tapdb.root"));
  private static final String SAMPLE = "driver/sample";
  private static final String SOURCE = SAMPLE + "/src/main/java/Sample.java";

  @TempDir private static Path directory;

  private static NodeUnderTest node;
  private static NewcomersMachine machine;
  private static Path clone;
  private static Set<String> filesOfTheInstallation;
  private static List<String> printed;

  @BeforeAll
  static void followTheReadme() throws IOException {
    assumeTrue(canBeCloned(), "the sources are in a git repository of this user");
    node = NodeUnderTest.start(directory.resolve("data"), "--oplogSize", "64");
    machine = new NewcomersMachine(directory.resolve("home"));
    clone = directory.resolve("clone");
    machine.run(directory, "git", "clone", "-q", "--depth=1", ROOT.toUri().toString(), "clone");
    machine.run(clone, command("mvn install "));
    try (Stream<Path> files = Files.walk(machine.repository())) {
      filesOfTheInstallation = files.map(Path::toString).collect(Collectors.toSet());
    }
    printed = machine.run(copyOfTheSample(), command("mvn -q ")).lines().toList();
  }

  private static boolean canBeCloned() throws IOException {
    ProcessBuilder git = new ProcessBuilder("git", "-C", ROOT.toString(), "rev-parse", "HEAD");
    return git.start().onExit().join().exitValue() == 0;
  }

  @AfterAll
  static void stopNode() {
    if (node != null) {
      node.close();
    }
  }

  /** The line of the README that begins like this, as words. */
  private static String[] command(String begin) throws IOException {
    try (Stream<String> lines = Files.lines(clone.resolve("README.md"))) {
      return lines.filter(line -> line.startsWith(begin)).findFirst().orElseThrow().split(" ");
    }
  }

  /** A directory outside of the clone, with the sample where the README's command looks for it. */
  private static Path copyOfTheSample() throws IOException {
    Path elsewhere = directory.resolve("elsewhere");
    Files.createDirectories(elsewhere.resolve(SOURCE).getParent());
    // Maven's settings of a project are in the next directory above that has this one
    Files.createDirectories(elsewhere.resolve(".mvn"));
    Files.copy(clone.resolve(SAMPLE + "/pom.xml"), elsewhere.resolve(SAMPLE + "/pom.xml"));
    Files.writeString(elsewhere.resolve(SOURCE), program());
    return elsewhere;
  }

  /** The sample's code for the node of this test, which prints its class path first. */
  private static String program() throws IOException {
    return Files.readString(clone.resolve(SOURCE))
        .replace("127.0.0.1:27017", "127.0.0.1:" + node.port())
        .replace(
            "    try (",
            "    System.out.println(System.getProperty(\"java.class.path\"));\n    try (");
  }

  private static List<String> classPathOfTheSample() {
    String path =
        printed.stream().filter(line -> line.contains("tapdb-driver")).findFirst().orElseThrow();
    return Stream.of(path.split(File.pathSeparator)).filter(jar -> jar.endsWith(".jar")).toList();
  }

  @Test
  void theSampleRunsOutsideOfTheClone() {
    assertThat(printed)
        .anyMatch(line -> line.matches("\\{\"_id\": .*, \"item\": \"apple\", \"qty\": 7}"))
        .contains("1");
  }

  @Test
  void itNeedsOnlyWhatTheInstallationHasLeftInTheLocalRepository() {
    assertThat(filesOfTheInstallation).containsAll(classPathOfTheSample());
  }

  @Test
  void aNamedModuleCanUseTheDriver() throws IOException {
    Path module = Files.createDirectories(directory.resolve("module"));
    Files.writeString(module.resolve("Sample.java"), "package sample;\n" + program());
    Files.writeString(
        module.resolve("module-info.java"),
        "module sample { requires io.tapdb.driver; requires org.mongodb.bson; }");
    String path =
        "classes" + File.pathSeparator + String.join(File.pathSeparator, classPathOfTheSample());
    String bin = System.getProperty("java.home") + "/bin/";
    machine.run(
        module, bin + "javac", "-d", "classes", "-p", path, "module-info.java", "Sample.java");
    String all = "--add-modules=ALL-MODULE-PATH";
    assertThat(machine.run(module, bin + "java", all, "-p", path, "-m", "sample/sample.Sample"))
        .contains("\"item\": \"apple\"");
  }

  /** A file of one of our artifacts, of which one version is installed. */
  private static Path installed(String artifact, String ending) throws IOException {
    try (Stream<Path> files = Files.walk(machine.repository().resolve("io/tapdb/" + artifact))) {
      return files
          .filter(file -> file.toString().endsWith(ending) && !file.toString().contains("-sources"))
          .findFirst()
          .orElseThrow();
    }
  }

  @Test
  void onlyTheDriverAndItsProtocolAreInstalled() throws IOException {
    try (Stream<Path> ours = Files.list(machine.repository().resolve("io/tapdb"))) {
      assertThat(ours.map(path -> path.getFileName().toString()))
          .containsExactlyInAnyOrder("tapdb", "tapdb-driver", "tapdb-proto");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tapdb-driver", "tapdb-proto"})
  void whatIsInstalledStandsAlone(String artifact) throws IOException {
    assertThat(Files.readString(installed(artifact, ".pom")))
        .doesNotContain("${", "<parent>", "tapdb-testkit", "SNAPSHOT");
    try (JarFile jar = new JarFile(installed(artifact, ".jar").toFile())) {
      assertThat(jar.getEntry("META-INF/LICENSE")).isNotNull();
      assertThat(jar.stream().filter(entry -> !entry.isDirectory()).map(JarEntry::getName))
          .as("nothing that configures the program, such as its log")
          .allMatch(
              name -> name.matches("META-INF/(LICENSE|MANIFEST.MF|maven/.*)|.*\\.(class|proto)"));
    }
  }
}
