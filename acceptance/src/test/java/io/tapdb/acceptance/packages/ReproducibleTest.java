// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.packages.Packages.Run;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The same sources give the same packages, which have checksums and still start fast. */
@Tag("release")
@ExtendWith(Packages.Shared.class)
class ReproducibleTest {
  /** Packages a copy of the sources and of the build, with new times and other permissions. */
  private static final String ELSEWHERE =
      """
      set -euo pipefail
      umask 077
      mkdir 'other sources' 'other out'
      chmod g+s 'other out'
      tar -C "$1" --exclude=target --exclude=.git -cf - . |
        tar -C 'other sources' --touch --no-same-permissions -xf -
      cp -RH "$2" build
      export TAPDB_LIBRARY_DIRECTORY=$1/embedded/target TZ=Asia/Tokyo LC_ALL=C
      export TAPDB_JAVA_OPTS=-Xmx99m JAVA_TOOL_OPTIONS=-XX:ActiveProcessorCount=7
      'other sources/dist/src/main/package/make' "$PWD/build" --dir 'other out'
      """;

  @TempDir private Path directory;

  private static String sha256(Path file) throws IOException, NoSuchAlgorithmException {
    byte[] sum = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
    return HexFormat.of().formatHex(sum);
  }

  private static List<Path> files(Path directory, String names) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(file -> file.getFileName().toString().matches(names)).toList();
    }
  }

  @Test
  void anotherDirectoryTimeAndUmaskGiveTheSameBytes(Packages packages) throws Exception {
    ProcessBuilder making =
        new ProcessBuilder(
            "bash", "-c", ELSEWHERE, "-", "" + Build.PROJECT, "" + Build.directory());
    making.environment().put("JAVA_HOME", System.getProperty("java.home"));

    String output = Run.of(making.directory(directory.toFile())).succeeded();

    assertThat(output).doesNotContain("may not be reproducible");
    assertThat(directory.resolve("other out/SHA256SUMS"))
        .hasContent(Files.readString(packages.file("SHA256SUMS")));
  }

  @Test
  void everyPackageHasItsChecksum(Packages packages) throws Exception {
    Path sums = packages.file("SHA256SUMS");
    List<Path> made = files(sums.getParent(), "tapdb.*");

    assertThat(made).contains(packages.file(".tar.gz"));
    assertThat(Files.readAllLines(sums)).hasSameSizeAs(made);
    for (Path file : made) {
      assertThat(Files.readAllLines(sums)).contains(sha256(file) + "  " + file.getFileName());
    }
  }

  /** Both packagings above have the same run of Maven, so what that could bring in is checked. */
  @Test
  void nothingTellsOfTheRunOfMaven(Packages packages) throws Exception {
    String sbom = Files.readString(packages.unpacked().resolve("sbom.cdx.json"));
    List<Path> own = files(packages.unpacked().resolve("app/lib"), "tapdb-.*");

    assertThat(Document.parse(sbom).get("metadata", Document.class)).doesNotContainKey("timestamp");
    assertThat(own).isNotEmpty();
    for (Path file : own) {
      assertThat(sbom.contains(sha256(file))).as("the SBOM has the checksum of %s", file).isTrue();
      try (FileSystem jar = FileSystems.newFileSystem(file)) {
        assertThat(Files.getAttribute(jar.getPath("META-INF/MANIFEST.MF"), "zip:permissions"))
            .isNull();
      }
    }
  }

  @Test
  void theArchivesOfClassesHaveNearlyAllThatIsLoaded(Packages packages) throws Exception {
    try (BareShell shell = new BareShell(packages.unpacked(), directory)) {
      String logged = "TAPDB_JAVA_OPTS=-Xlog:class+load:file=";
      BareShell.Node node = shell.start(logged + "node start --dbpath data --replSet rs0");
      shell.define("host", "127.0.0.1:" + node.port());
      shell.run(
          """
          logged() { TAPDB_JAVA_OPTS=-Xlog:class+load:file=$1 tapdb "$@"; }
          logged shell tapdb://$host --quiet --eval "
            rs.initiate({_id: 'rs0', members: [{_id: 0, host: '$host'}]});
            while (!db.hello().isWritablePrimary) sleep(100);
            db.stock.insertOne({_id: 'apple'});
            db.stock.find()"
          logged backup tapdb://$host --dir copy
          logged migrate check --from mongodb://$host
          """);
      node.stop();
    }

    for (String process : List.of("node", "shell", "backup", "migrate")) {
      List<String> loaded = Files.readAllLines(directory.resolve(process));
      assertThat(loaded.stream().filter(line -> line.contains("source: shared objects")).count())
          .as("archived classes of %s; run dist/src/main/package/record-classes", process)
          .isGreaterThan(loaded.size() * 9L / 10);
    }
  }
}
