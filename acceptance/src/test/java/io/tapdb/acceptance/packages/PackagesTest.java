// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs and uses the packages. They are made once, from the jars of this build. */
class PackagesTest {
  private static final Path PROJECT = Path.of(System.getProperty("tapdb.root"));
  private static final int NOT_POSSIBLE_HERE = 77;

  /** All that the installed launcher needs of the system. */
  private static final List<String> PROGRAMS = List.of("bash", "env", "nproc", "readlink");

  @TempDir private static Path folder;

  private static Path packages;
  private static Path home;
  private static Map<String, String> environment;

  private record Run(int code, String output) {}

  @BeforeAll
  static void makePackages() throws Exception {
    Path build =
        Path.of(
            System.getProperty("tapdb.build", PROJECT.resolve("target/dist/current").toString()));
    Assumptions.assumeTrue(
        Files.isDirectory(build.resolve("lib")), "there are no jars; run ./tapdb build");
    packages = folder.resolve("packages");
    Path make = PROJECT.resolve("dist/src/main/package/make");
    ProcessBuilder making =
        new ProcessBuilder(make.toString(), build.toString(), "--dir", packages.toString());
    making.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Run made = run(making);
    assertThat(made.code()).as(made.output()).isZero();
    assertThat(made.output()).doesNotContain("warning");
    unpack();
  }

  /** Unpacks the archive into a folder whose name has a blank, with a link to its launcher. */
  private static void unpack() throws Exception {
    Path place = Files.createDirectory(folder.resolve("my programs"));
    run(new ProcessBuilder("tar", "-xzf", packaged(".tar.gz").toString(), "-C", place.toString()));
    Path path = Files.createDirectory(folder.resolve("path"));
    for (String program : PROGRAMS) {
      Path real = Path.of("/usr/bin", program);
      Files.createSymbolicLink(
          path.resolve(program), Files.exists(real) ? real : Path.of("/bin", program));
    }
    try (Stream<Path> unpacked = Files.list(place)) {
      Path launcher = unpacked.findFirst().orElseThrow().resolve("bin/tapdb");
      Files.createSymbolicLink(path.resolve("tapdb"), launcher);
    }
    home = Files.createDirectory(folder.resolve("home"));
    environment = Map.of("PATH", path.toString(), "HOME", home.toString(), "LANG", "C.UTF-8");
  }

  private static Path packaged(String ending) throws IOException {
    try (Stream<Path> all = Files.list(packages)) {
      return all.filter(file -> file.toString().endsWith(ending)).findFirst().orElseThrow();
    }
  }

  private static Run run(ProcessBuilder builder) throws IOException, InterruptedException {
    Process process = builder.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Run(process.waitFor(), output);
  }

  /** Runs the installed launcher where there is neither Java nor anything else. */
  private static String tapdb(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(environment.get("PATH") + "/tapdb"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    Run run = run(builder);
    assertThat(run.code()).as(run.output()).isZero();
    return run.output();
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  @Test
  void theArchiveRunsWithoutJava() throws Exception {
    String port = Integer.toString(freePort());
    Files.writeString(home.resolve("stock.ndjson"), "{\"_id\": 1, \"name\": \"pêche\"}\n");

    tapdb("cluster", "start", "--dir", "set", "--members", "1", "--base-port", port, "--auth");
    String password = Files.readString(home.resolve("set/password")).strip();
    String uri =
        "tapdb://root:"
            + password
            + "@127.0.0.1:"
            + port
            + "/shop?authSource=admin&serverSelectionTimeoutMS=60000";
    try {
      assertThat(tapdb("import", uri, "--collection", "stock", "--file", "stock.ndjson"))
          .contains("1 documents imported");
      String script =
          "print(db.stock.findOne().name, new Date(0).toLocaleTimeString('de',"
              + " {timeZone: 'Asia/Tokyo'}))";
      assertThat(tapdb("shell", uri, "--quiet", "--eval", script)).isEqualTo("pêche 09:00:00\n");
      assertThat(tapdb("cluster", "status", "--dir", "set")).contains("PRIMARY");
    } finally {
      tapdb("cluster", "stop", "--dir", "set");
    }
    assertThat(tapdb("inspect", "set/" + port)).contains("shop.stock");
  }

  @Test
  @Tag("soak")
  void theDemoRunsWithoutJava() throws Exception {
    assertThat(tapdb("demo")).contains("Every check passed.");
  }

  @Test
  void theDebianPackageKeepsDataAndConfiguration() throws Exception {
    Path copy = Files.createDirectory(folder.resolve("copy"));
    Path scripts = PROJECT.resolve("acceptance/src/test/resources/packages");
    List<String> command = new ArrayList<>(List.of("bash", scripts + "/apart.sh"));
    command.addAll(List.of(copy.toString(), packaged(".deb").toString(), scripts + "/debian.sh"));
    String port = Integer.toString(freePort());
    command.add(port);

    Run run = run(new ProcessBuilder(command));

    Assumptions.assumeTrue(run.code() != NOT_POSSIBLE_HERE, run.output());
    assertThat(run.code()).as(run.output()).isZero();
    String[] steps = run.output().split("== ");
    assertThat(steps[1])
        .startsWith("install")
        .contains("\"Unauthorized\"", "port: " + port, "dbPath: '/var/lib/tapdb'");
    assertThat(steps[2]).isEqualTo("stopped with 0\n");
    assertThat(steps[3]).startsWith("upgrade").contains("  port: " + port, "documents: 1\n");
    assertThat(steps[4]).isEqualTo("stopped with 0\n");
    assertThat(steps[5])
        .startsWith("remove")
        .containsPattern("cannot access '?/usr/bin/tapdb")
        .containsPattern("cannot access '?/usr/lib/tapdb")
        .contains("\n/etc/tapdb.conf\n/var/lib/tapdb/base\n");
    assertThat(steps[6])
        .startsWith("purge")
        .contains("The data are still in /var/lib/tapdb")
        .containsPattern("cannot access '?/etc/tapdb.conf")
        .contains("\n/var/lib/tapdb/base\n");
    assertThat(steps[7]).endsWith("\n# open as before\n");
  }
}
