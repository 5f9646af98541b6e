// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How the launcher builds, or uses a build that exists: in a small checkout, with small programs as
 * Java and Maven.
 */
class LauncherBuildTest {
  private static final Path PROJECT = Path.of(System.getProperty("tapdb.root"));
  private static final String NOBODY = "65534";

  /**
   * Prints its arguments, except when classes are archived: then it is a node or a shell for a
   * moment.
   */
  private static final String JAVA =
      """
      #!/bin/bash
      for each; do [[ $each == -XX:ArchiveClassesAtExit=* ]] && archive=${each#*=}; done
      if [[ -z $archive ]]; then
        echo "$@"
        [[ $* != *'Main demo' ]] || exec "$LAUNCHER" start
      elif [[ $* == *server.Main* ]]; then
        echo '{"msg": "Waiting for connections", "attr": {"port": 1}}'
        touch "$archive"
        exec tail -f /dev/null
      else
        touch "$archive"
        echo >>"$0.tries"
        [[ $(wc -l <"$0.tries") -gt ${FAILURES:-0} ]]
      fi
      """;

  private static final String MAVEN =
      """
      #!/bin/bash
      [[ $* != *--version ]] || exec echo 'Apache Maven 3.10.0 (1a2b)'
      for each; do [[ $each == -Ddist.dir=* ]] && directory=${each#*=}; done
      echo "$*" >>"$0.calls"
      echo '[INFO] Building TapDB dist 1.0 [1/1]'
      [[ -z ${ENDLESS:-} ]] || tail -f /dev/null
      if [[ $* == *embedded' -am'* ]]; then
        mkdir -p embedded/target
        flock -n target/dist/lock true && lock=free || lock=held
        echo "built while the lock was $lock" >embedded/target/tapdb-embedded-1.0.jar
        [[ $* == *'-pl dist'* ]] || exit 0
      fi
      mkdir "$directory/lib"
      echo @lib@/a.jar >"$directory/node.classpath"
      """;

  /** Prints the library that the real one would pack. */
  private static final String MAKE =
      """
      #!/bin/bash
      cat "${TAPDB_LIBRARY_DIRECTORY:-${0%/dist/*}/embedded/target}/tapdb-embedded-1.0.jar"
      """;

  private record Run(int code, String out, String err) {}

  /** Its name has a blank and a quote, as directories of users may. */
  @TempDir private Path directory;

  private Path root;
  private Path java;
  private Path path;
  private List<String> arguments = List.of("shell", "--quiet");

  @BeforeEach
  void checkOut() throws IOException {
    root = Files.createDirectories(directory.resolve("Tap's directory"));
    java = directory.resolve("java");
    path = directory.resolve("path");
    // the launcher, without the directories where Java may be
    String script =
        Files.readString(PROJECT.resolve("tapdb"))
            .replaceAll(" (/usr/|/opt/|/Library/)", " /none$1");
    program(root.resolve("tapdb"), script);
    Path flags = Files.createDirectories(root.resolve("dist/src/main/jvm"));
    for (String file : List.of("flags.sh", "run.sh", "locale.sh", "memory.sh", "modules.flags")) {
      Files.copy(PROJECT.resolve("dist/src/main/jvm").resolve(file), flags.resolve(file));
    }
    Files.writeString(root.resolve("pom.xml"), "<version>1.0</version>\n");
    Files.createDirectories(root.resolve("server/src/main"));
    Files.writeString(root.resolve("server/pom.xml"), "");
    program(root.resolve("dist/src/main/package/make"), MAKE);
    makeOld(root);
    program(java.resolve("bin/java"), JAVA);
    program(java.resolve("bin/javac"), "#!/bin/bash\n");
    Files.writeString(java.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
    program(path.resolve("mvn"), MAVEN);
    program(path.resolve("unzip"), "#!/bin/bash\n");
  }

  private static void program(Path file, String script) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, script);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static void makeOld(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path each : all.toList()) {
        Files.setLastModifiedTime(each, FileTime.from(Instant.EPOCH));
      }
    }
  }

  private Process start(List<String> before, String... settings) throws IOException {
    List<String> command = new ArrayList<>(before);
    command.addAll(
        List.of("env", "JAVA_HOME=" + java, "HOME=/none", "PATH=" + path + ":/usr/bin:/bin"));
    command.add("LAUNCHER=" + root.resolve("tapdb"));
    command.addAll(List.of(settings));
    command.add(root.resolve("tapdb").toString());
    command.addAll(arguments);
    return new ProcessBuilder(command).redirectInput(Path.of("/dev/null").toFile()).start();
  }

  private Run run(List<String> before, String... settings) throws Exception {
    Process process = start(before, settings);
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Run(process.waitFor(), out.strip(), err.strip());
  }

  private Run run(String... settings) throws Exception {
    return run(List.of(), settings);
  }

  private Run tapdb(String command) throws Exception {
    arguments = List.of(command);
    return run();
  }

  private List<String> archives() {
    return Stream.of(root.resolve("target/dist/current").toFile().list())
        .filter(name -> name.endsWith(".jsa"))
        .toList();
  }

  private void changeSources() throws IOException {
    FileTime later = FileTime.from(Instant.now().plusSeconds(60));
    Files.setLastModifiedTime(root.resolve("pom.xml"), later);
  }

  @Test
  void buildsOnceAndThenStartsAtOnce() throws Exception {
    Run first = run();
    Run second = run();

    assertThat(first.err()).contains("[1/1] TapDB dist", "recording which classes", "built in");
    assertThat(second.err()).isEmpty();
    assertThat(second.out())
        .isEqualTo(first.out())
        .contains("-XX:SharedArchiveFile=", "io.tapdb.shell.Main shell --quiet");
  }

  @Test
  void eachCommandBuildsAndRecordsOnlyWhatItNeeds() throws Exception {
    Path calls = path.resolve("mvn.calls");
    assertThat(tapdb("demo").out()).contains("io.tapdb.server.Main");
    assertThat(archives()).isEmpty();

    assertThat(tapdb("start").out()).contains("node-25.jsa");
    assertThat(archives()).containsOnly("node-25.jsa", "tools-25.jsa");
    assertThat(Files.readAllLines(calls)).singleElement().asString().contains("-Dpartial");

    assertThat(tapdb("backup").out()).contains("backup-25.jsa");
    assertThat(Files.readAllLines(calls)).hasSize(2).last().asString().doesNotContain("-Dpartial");
    for (String command : List.of("demo", "shell", "migrate", "sim", "build")) {
      assertThat(tapdb(command).err()).as(command).isEmpty();
    }
  }

  @Test
  void aToolThatWasNotBuiltSaysWhatItsBuildNeeds() throws Exception {
    tapdb("shell");
    Files.delete(java.resolve("bin/javac"));

    Run run = tapdb("backup");

    assertThat(run.err()).startsWith("tapdb: no JDK 25 or later").hasLineCount(1);
    assertThat(run.code()).isEqualTo(1);
  }

  @Test
  void aBuildThatExistsNeedsNeitherCompilerNorMaven() throws Exception {
    Run first = run();
    Files.delete(java.resolve("bin/javac"));
    Files.delete(path.resolve("mvn"));

    assertThat(run()).isEqualTo(new Run(0, first.out(), ""));
  }

  @ParameterizedTest
  @CsvSource({"3.9.12, mvnw", "3.10.0, mvn", "4.0.0-rc-5, mvn"})
  void theWrapperBuildsOnlyInPlaceOfAnOldMaven(String version, String used) throws Exception {
    program(path.resolve("mvn"), MAVEN.replace("3.10.0", version));
    program(root.resolve("mvnw"), MAVEN);

    assertThat(run().err()).contains("built in");
    assertThat(Stream.of(path.resolve("mvn.calls"), root.resolve("mvnw.calls")))
        .filteredOn(Files::exists)
        .map(calls -> calls.getFileName().toString())
        .containsExactly(used + ".calls");
  }

  @Test
  void aWrapperThatGetsNoMavenLeavesTheLastBuild() throws Exception {
    Run first = run();
    program(path.resolve("mvn"), MAVEN.replace("3.10.0", "3.8.7"));
    program(root.resolve("mvnw"), "#!/bin/bash\necho 'Failed to' >&2; echo fetch >&2; exit 1\n");
    changeSources();

    Run second = run();

    assertThat(second.out()).isEqualTo(first.out());
    assertThat(second.err())
        .contains("runs the last build", "MVNW_REPOURL", "Failed to fetch")
        .hasLineCount(1);
  }

  @Test
  void withoutCompilerItRunsTheLastBuildAndSaysSo() throws Exception {
    Run first = run();
    Files.delete(java.resolve("bin/javac"));
    changeSources();

    Run second = run();

    assertThat(second.out()).isEqualTo(first.out());
    assertThat(second.err())
        .startsWith(
            "tapdb: warning: this runs the last build, although the sources are newer: no JDK")
        .hasLineCount(1);
  }

  @Test
  void theEmbeddedLibraryIsBuiltOnceAndUnderTheLock() throws Exception {
    Assumptions.assumeTrue(Files.exists(Path.of("/usr/bin/flock")), "this system has flock");
    arguments = List.of("package");

    assertThat(run().out()).isEqualTo("built while the lock was held");
    Files.writeString(root.resolve("embedded/target/tapdb-embedded-1.0.jar"), "of another build");
    assertThat(run()).isEqualTo(new Run(0, "built while the lock was held", ""));
  }

  @Test
  void packagingBuildsOnceAndLeavesRecordingToTheNextCommand() throws Exception {
    arguments = List.of("package");
    assertThat(run().err()).containsOnlyOnce("[1/1]").doesNotContain("recording");

    arguments = List.of("shell");
    Run first = run();

    assertThat(first.err()).contains("recording which classes").doesNotContain("[1/1]");
    assertThat(first.out()).contains("-XX:SharedArchiveFile=");
    assertThat(run().err()).isEmpty();
  }

  @Test
  void theLibraryIsAddedToABuildThatLacksIt() throws Exception {
    tapdb("build");

    assertThat(tapdb("package").out()).startsWith("built while");
  }

  @Test
  void findsTheJdksOfAMac() throws Exception {
    // the system's own Java may be on the path
    program(path.resolve("javac"), "#!/bin/bash\n");
    Path own = Files.createDirectories(path.resolve("Library/Java/JavaVirtualMachines/a/Contents"));
    Files.createSymbolicLink(own.resolve("Home"), java);
    assertThat(run("JAVA_HOME=", "HOME=" + path).err()).contains("built in");

    changeSources();
    program(path.resolve("java_home"), "#!/bin/bash\necho '" + java + "'\n");
    assertThat(run("JAVA_HOME=").err()).contains("built in");
  }

  @Test
  void withoutMavenNoLibraryOfAnotherBuildIsPacked() throws Exception {
    Path left = Files.createDirectories(root.resolve("embedded/target"));
    Files.writeString(left.resolve("tapdb-embedded-1.0.jar"), "of another build");
    tapdb("build");
    // the system's own Maven may be on the path, so this is how it is missed
    program(path.resolve("startup"), "command() { [[ $2 != mvn ]] && builtin command \"$@\"; }");
    arguments = List.of("package");

    Run run = run("BASH_ENV=" + path.resolve("startup"));

    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains("the embedded library is left out: Maven (mvn)");
  }

  @Test
  void anotherUserRunsTheLastBuild() throws Exception {
    List<String> another = anotherUser();
    assertThat(run(another).err())
        .contains("you may not write to " + root, "let its owner run ./tapdb build")
        .hasLineCount(1);
    Run first = run();
    assertThat(run(another)).isEqualTo(new Run(0, first.out(), ""));

    changeSources();
    Run second = run(another);

    assertThat(second.out()).isEqualTo(first.out());
    assertThat(second.err()).contains("runs the last build", "let its owner run ./tapdb build");
  }

  /** Prefix of a command that runs as a user who may read the checkout, but not write to it. */
  private List<String> anotherUser() throws Exception {
    List<String> prefix =
        List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    List<String> look = new ArrayList<>(prefix);
    look.addAll(List.of("test", "-r", root.resolve("pom.xml").toString()));
    int code = -1;
    try {
      code = new ProcessBuilder(look).start().waitFor();
    } catch (IOException noSetpriv) {
      code = 127;
    }
    Assumptions.assumeTrue(code == 0, "only root can run a process as another user");
    return prefix;
  }

  @Test
  void aShellThatFailsOnceIsRehearsedAgain() throws Exception {
    assertThat(run("FAILURES=1").err()).doesNotContain("warning");
    assertThat(root.resolve("target/dist/current/tools-25.jsa")).exists();
  }

  @Test
  void saysThatClassesCouldNotBeRecorded() throws Exception {
    Run run = run("FAILURES=9");

    assertThat(run.err()).contains("warning: that failed, so they start more slowly");
    assertThat(run.out()).contains("io.tapdb.shell.Main").doesNotContain("SharedArchiveFile");
    assertThat(run.code()).isZero();
  }

  /** The end of its output means that no process of the build is left. */
  @Test
  @Tag("full")
  void anInterruptEndsTheBuildWithAllItsProcesses() throws Exception {
    // a build that a script has started in the background ignores SIGINT, and so would its children
    Process process =
        start(List.of("perl", "-e", "$SIG{INT} = q(DEFAULT); exec @ARGV"), "ENDLESS=1");
    try (BufferedReader err =
        new BufferedReader(
            new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8))) {
      String line = err.readLine();
      while (!line.contains("[1/1]")) {
        line = err.readLine();
      }
      new ProcessBuilder("kill", "-INT", Long.toString(process.pid())).start().waitFor();

      assertThat(err.lines()).containsExactly("tapdb: the build was interrupted");
    }
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(process.exitValue()).isEqualTo(130);
    assertThat(root.resolve("target/dist").toFile().list()).containsOnly("lock", "build.log");
  }

  @Test
  void saysInOneLineThatThereIsNoJdk() throws Exception {
    Files.writeString(java.resolve("release"), "JAVA_VERSION=\"17.0.1\"\n");

    Run run = run("PATH=" + java.resolve("bin") + ":/bin");

    assertThat(run.err()).startsWith("tapdb: no JDK 25 or later").hasLineCount(1);
    assertThat(run.code()).isEqualTo(1);
  }
}
