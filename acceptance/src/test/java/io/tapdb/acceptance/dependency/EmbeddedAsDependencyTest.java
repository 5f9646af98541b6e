// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.dependency;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.packages.Packages;
import io.tapdb.server.process.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Goal: programs outside of this build use the embedded set as the README says, and unharmed. */
@Tag("release")
@ExtendWith(Packages.Shared.class)
class EmbeddedAsDependencyTest {
  private static final Path ROOT = Path.of(System.getProperty("tapdb.root"));
  private static final String JAR = "tapdb-embedded-" + Version.TEXT + ".jar";

  @TempDir private Path directory;
  private NewcomersMachine machine;

  @BeforeEach
  void emptyTheRepository() throws IOException {
    machine = new NewcomersMachine(directory.resolve("home"));
    // Maven's settings of a project are in the next directory above that has this one
    Files.createDirectories(directory.resolve(".mvn"));
    Files.writeString(directory.resolve(".mvn/jvm.config"), "-XX:TieredStopAtLevel=1");
  }

  /** Runs the line of a page that begins like this. */
  private String type(Path where, String page, String begin) throws IOException {
    String text = Files.readString(ROOT.resolve(page)).replace("\\\n", "");
    String line = text.lines().filter(each -> each.startsWith(begin)).findFirst().orElseThrow();
    return machine.run(where, "sh", "-c", line);
  }

  private void testExample(String page, String name) throws IOException {
    Path example = ROOT.resolve("examples/" + name);
    Path copy = Files.createDirectories(directory.resolve("examples/" + name));
    machine.run(copy, "cp", "-R", example + "/pom.xml", example + "/src", ".");
    assertThat(type(directory, page, "mvn -f examples/" + name))
        .containsPattern("Tests run: [1-9], Failures: 0, Errors: 0, Skipped: 0");
  }

  private void installTheJar(Packages packages) throws IOException {
    Path jar = ROOT.resolve("embedded/target/" + JAR);
    Assumptions.assumeTrue(Files.exists(jar), "there is no jar; run mvn package -pl embedded -am");
    Files.copy(packages.file(JAR), directory.resolve(JAR));
    type(directory, "README.md", "mvn install:install-file");
  }

  @Test
  void theExamplePassesWithTheJar(Packages packages) throws IOException {
    installTheJar(packages);
    testExample("README.md", "embedded-junit");
  }

  @Test
  @Tag("soak")
  void springBootHasItsOwnVersionsOfTheLibraries(Packages packages) throws IOException {
    installTheJar(packages);
    testExample("docs/use/embedded.md", "embedded-spring");
  }

  @Test
  @Tag("soak")
  void theExamplePassesWithWhatACloneInstalls() throws IOException {
    machine.run(directory, "git", "clone", "-q", "--depth=1", ROOT.toUri().toString(), "clone");
    type(directory.resolve("clone"), "README.md", "mvn install -pl embedded");
    Path installed = machine.repository().resolve("io/tapdb/tapdb-embedded/" + Version.TEXT);
    assertThat(installed.resolve(JAR.replace(".jar", ".pom")))
        .content()
        .doesNotContain("<dependency>", "<parent>");
    testExample("README.md", "embedded-junit");
  }

  @Test
  void tenStartsLeaveNothingBehind() throws IOException {
    host(10);
  }

  @Test
  @Tag("soak")
  void aHundredStartsLeaveNothingBehind() throws IOException {
    host(100);
  }

  /** The flags only keep the JVM's own memory and threads steady, and tell them apart. */
  private void host(int starts) throws IOException {
    Assumptions.assumeTrue(Files.exists(Path.of("/proc/self/fd")), "this is Linux");
    Path temporary = Files.createDirectory(directory.resolve("temporary"));
    String printed =
        machine.run(
            directory,
            System.getProperty("java.home") + "/bin/java",
            "-Xms192m",
            "-Xmx192m",
            "-XX:+AlwaysPreTouch",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UseDynamicNumberOfCompilerThreads",
            "-XX:NativeMemoryTracking=summary",
            "-Djava.io.tmpdir=" + temporary,
            "-cp",
            System.getProperty("java.class.path"),
            HostProgram.class.getName(),
            Integer.toString(starts));
    System.out.print(printed);
    assertThat(printed).doesNotContain("\"msg\"");
    assertThat(temporary).isEmptyDirectory();
  }
}
