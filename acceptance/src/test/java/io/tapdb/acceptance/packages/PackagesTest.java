// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.packages.Packages.Run;
import io.tapdb.harness.set.Ports;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What the packages contain, and the life of the Debian package from installation to purge. */
@Tag("release")
@ExtendWith(Packages.Shared.class)
class PackagesTest {
  private static final int NOT_POSSIBLE_HERE = 77;
  private static final String SBOM = "sbom.cdx.json";
  private static final Pattern CLASSIFIER = Pattern.compile("classifier=([^&]+)");
  private static final Pattern LINK = Pattern.compile("\\]\\((?!\\w+:)([^)#]+)");

  private static List<Path> files(Path directory, String ending) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(file -> file.toString().endsWith(ending)).toList();
    }
  }

  @Test
  void theHelpNamesTheManualWhoseLinksAllWork(Packages packages) throws Exception {
    Path top = packages.unpacked();
    String help = Run.of(new ProcessBuilder(top + "/bin/tapdb", "--help")).succeeded();
    List<Path> pages = new ArrayList<>(files(top, ".md"));
    pages.removeIf(page -> page.startsWith(top.resolve("runtime")));

    assertThat(help).contains("examples are in " + top + "\n");
    assertThat(pages).contains(top.resolve("README.md"), top.resolve("docs/start/installing.md"));
    assertThat(pages).contains(top.resolve("CONTRIBUTING.md"), top.resolve("SECURITY.md"));
    for (Path page : pages) {
      for (MatchResult link : LINK.matcher(Files.readString(page)).results().toList()) {
        assertThat(page.resolveSibling(link.group(1))).as("a link of %s", page).exists();
      }
    }
  }

  @Test
  void theNoticeHasEveryLibraryAndTheRuntime(Packages packages) throws IOException {
    String notice = Files.readString(packages.unpacked().resolve("NOTICE"));

    assertThat(files(packages.unpacked().resolve("app"), ".jar"))
        .map(jar -> jar.getFileName().toString())
        .filteredOn(jar -> !jar.startsWith("tapdb-"))
        .isNotEmpty()
        .allMatch(jar -> notice.contains("  In " + jar + "\n"));
    assertThat(notice)
        .contains("Classpath Exception", "Eclipse Public License - v 2.0", "UNICODE LICENSE V3")
        .contains("Redistributions in binary form", "META-INF/NOTICE.txt of lucene-core")
        .doesNotContain("<year>");
    assertThat(packages.unpacked().resolve("runtime/legal/java.base")).isNotEmptyDirectory();
  }

  @Test
  void theEmbeddedLibraryHasTheNoticeAndNoEngineOfTheShell(Packages packages) throws IOException {
    Assumptions.assumeTrue(
        Files.exists(Build.PROJECT.resolve("embedded/target/content")),
        "run mvn package -pl embedded -am");
    try (JarFile jar = new JarFile(packages.file(".jar").toFile())) {
      assertThat(jar.stream().map(JarEntry::getName))
          .contains("META-INF/NOTICE", "META-INF/tapdb/class-path")
          .noneMatch(name -> name.matches(".*(js-language|truffle|tapdb-shell).*"));
    }
  }

  @Test
  void theListOfDependenciesHasExactlyTheJarsOfTheArchive(Packages packages) throws IOException {
    Path top = packages.unpacked();
    Assumptions.assumeTrue(
        System.getProperty("tapdb.build") != null || Files.exists(top.resolve(SBOM)),
        "run ./tapdb package");
    assertThat(files(top.resolve("app"), ".jar"))
        .map(jar -> jar.getFileName().toString())
        .containsExactlyInAnyOrderElementsOf(listedJars(Files.readString(top.resolve(SBOM))));
  }

  @Test
  void theEmbeddedLibraryListsExactlyTheJarsInsideIt(Packages packages) throws IOException {
    Assumptions.assumeTrue(
        Files.exists(Build.PROJECT.resolve("embedded/target/content")), "run ./tapdb package");
    try (FileSystem jar = FileSystems.newFileSystem(packages.file(".jar"))) {
      String sbom = Files.readString(jar.getPath("META-INF", SBOM));
      assertThat(files(jar.getPath("META-INF/tapdb"), ".jar"))
          .map(nested -> nested.getFileName().toString())
          .containsExactlyInAnyOrderElementsOf(listedJars(sbom));
    }
  }

  /** The files that a CycloneDX list stands for, named as Maven names them. */
  private static List<String> listedJars(String sbom) {
    Document list = Document.parse(sbom);
    assertThat(list).containsEntry("bomFormat", "CycloneDX");
    return list.getList("components", Document.class).stream()
        // such a dependency only groups jars
        .filter(each -> !each.getString("purl").contains("type=pom"))
        .map(
            each -> {
              Matcher classifier = CLASSIFIER.matcher(each.getString("purl"));
              String ending = classifier.find() ? "-" + classifier.group(1) + ".jar" : ".jar";
              return each.getString("name") + "-" + each.getString("version") + ending;
            })
        .toList();
  }

  @Test
  void aLibraryWithoutALicenceStopsThePackaging(@TempDir Path build) throws Exception {
    Files.writeString(build.resolve("node.classpath"), "@lib@/stranger-1.0.jar");
    String make = Build.PROJECT + "/dist/src/main/package/make";
    ProcessBuilder making = new ProcessBuilder(make, build.toString(), "--dir", build + "/out");
    making.environment().put("JAVA_HOME", System.getProperty("java.home"));

    Run run = Run.of(making);

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.output()).contains("add the licence of [stranger-1.0.jar]");
  }

  @Test
  void theImageTakesOnlyTheArchiveOfThisVersion(Packages packages) throws IOException {
    String image = Files.readString(Build.PROJECT.resolve("dist/Dockerfile"));
    String version = Files.readString(packages.unpacked().resolve("version")).strip();

    assertThat(image)
        .contains("\nARG VERSION=" + version + "\n")
        .contains("LANG=C.UTF-8")
        .containsPattern("\nUSER \\d+\n");
  }

  @Test
  void theArchiveHasNoLargeLibrariesOfOtherSystems(Packages packages) throws IOException {
    for (Path file : files(packages.unpacked().resolve("app/lib"), ".jar")) {
      if (file.getFileName().toString().matches("(rocksdbjni|zstd-jni|snappy-java)-.*")) {
        try (JarFile jar = new JarFile(file.toFile())) {
          assertThat(jar.stream().map(JarEntry::getName))
              .filteredOn(name -> name.matches(".*[.](so|dll|dylib|jnilib)"))
              .hasSizeLessThan(3);
        }
      }
    }
  }

  @Test
  void theServiceGivesUpOnANodeThatKeepsFailing(Packages packages) {
    assertThat(packages.unpacked().resolve("service/tapdb.service"))
        .content()
        .contains("\nType=exec\n", "\nRestartPreventExitStatus=2\n", "\nRestartSec=5\n")
        .contains("\nStartLimitIntervalSec=600\nStartLimitBurst=10\n");
  }

  /** The text of a compressed file in the Debian package. */
  private static String unzipped(Packages packages, String file) throws Exception {
    String script = "set -o pipefail; dpkg-deb --fsys-tarfile \"$0\" | tar -xO \"./$1\" | gunzip";
    return Run.of(new ProcessBuilder("bash", "-c", script, packages.file(".deb").toString(), file))
        .succeeded();
  }

  @Test
  void theManualPageListsWhatTheHelpLists(Packages packages) throws Exception {
    String help = Run.of(new ProcessBuilder(packages.unpacked() + "/bin/tapdb", "-h")).succeeded();
    String page = unzipped(packages, "usr/share/man/man1/tapdb.1.gz").replace("\\-", "-");

    assertThat(help.lines().filter(line -> line.startsWith("  ")))
        .map(line -> ".TP\n.B " + line.strip().replaceFirst(" +", "\n") + "\n")
        .hasSizeGreaterThan(10)
        .allSatisfy(entry -> assertThat(page).contains(entry));
    assertThat(Pattern.compile("TAPDB_\\w+").matcher(help).results().map(MatchResult::group))
        .isNotEmpty()
        .allSatisfy(variable -> assertThat(page).contains(variable));
    assertThat(page).contains("\n.TH TAPDB 1 20").doesNotContainPattern("@\\w+@");
  }

  @Test
  void theDebianChangelogIsOfThisVersion(Packages packages) throws Exception {
    String version = Files.readString(packages.unpacked().resolve("version")).strip();
    String changelog = unzipped(packages, "usr/share/doc/tapdb/changelog.gz");

    assertThat(changelog)
        .startsWith("tapdb (" + version + ") stable; urgency=medium\n\n  * ")
        .containsPattern("\n\n -- .+ <.+>  \\w{3}, \\d\\d \\w{3} \\d{4} [\\d:]{8} \\+0000\n$")
        .doesNotContain("**", "](");
    assertThat(changelog.lines()).allMatch(line -> line.length() <= 80);
  }

  @Test
  void theDebianPackageKeepsDataAndConfiguration(Packages packages, @TempDir Path copy)
      throws Exception {
    Path scripts = Build.PROJECT.resolve("acceptance/src/test/resources/packages");
    String deb = packages.file(".deb").toString();
    String port = Integer.toString(Ports.next());

    Run run =
        Run.of(
            new ProcessBuilder(
                "bash", scripts + "/apart.sh", copy.toString(), deb, scripts + "/debian.sh", port));

    assertThat(Run.of(new ProcessBuilder("dpkg-deb", "--field", deb, "Depends")).succeeded())
        .contains("libc6 (>= ", "libstdc++6 (>= ");
    Assumptions.assumeTrue(run.code() != NOT_POSSIBLE_HERE, run.output());
    String[] steps = run.succeeded().split("== ");
    assertThat(steps[1])
        .startsWith("install")
        .contains("\"Unauthorized\"", "port: " + port, "dbPath: '/var/lib/tapdb'");
    assertThat(steps[2]).isEqualTo("stopped with 0\n");
    assertThat(steps[3]).startsWith("upgrade").contains("  port: " + port, "documents: 1\n");
    assertThat(steps[4]).isEqualTo("stopped with 0\n");
    assertThat(steps[5])
        .contains("700 tapdb /var/lib/tapdb", "/usr/share/doc/tapdb/copyright")
        .contains("see tapdb backup --help");
    assertThat(steps[6]).isEqualTo("rotation\ndocuments: 1\ntapdb.log\ntapdb.log.1\n");
    assertThat(steps[7]).isEqualTo("stopped with 0\n");
    assertThat(steps[8]).startsWith("mistake").endsWith("the start failed\n");
    assertThat(steps[9])
        .isEqualTo(
            """
            maintainer scripts
            active enabled upgrade configure: stop start
            active disabled upgrade configure: stop start
            activating enabled upgrade configure: stop start
            failed enabled upgrade configure: stop
            active enabled remove abort-remove: stop start
            active disabled upgrade configure:
            """);
    assertThat(steps[10])
        .startsWith("remove")
        .containsPattern("cannot access '?/usr/bin/tapdb")
        .containsPattern("cannot access '?/usr/lib/tapdb")
        .contains("\n/etc/tapdb.conf\n/var/lib/tapdb/base\n");
    assertThat(steps[11])
        .startsWith("purge")
        .contains("The data are still in /var/lib/tapdb")
        .containsPattern("cannot access '?/etc/tapdb.conf")
        .containsPattern("cannot access '?/etc/logrotate.d/tapdb")
        .contains("\n/var/lib/tapdb/base\n");
    assertThat(steps[12]).endsWith("\n# open as before\n");
  }
}
