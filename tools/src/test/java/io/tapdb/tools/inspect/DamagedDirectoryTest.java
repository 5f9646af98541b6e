// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.driver.TapClient;
import io.tapdb.server.ServerProcess;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The directory of a node that was killed, whole and damaged. */
@Tag("release")
class DamagedDirectoryTest {
  private static final int DOCUMENTS = 500;
  private static final int HEADER_BYTES = 4096;

  private static final String SEGMENT = "0000000000000001.log";

  @TempDir private static Path directory;
  private static Path killed;

  @BeforeAll
  static void runANodeAndKillIt() throws Exception {
    killed = directory.resolve("killed");
    try (ServerProcess node = ServerProcess.start("256m", killed)) {
      try (TapClient client = TapClient.connect("tapdb://127.0.0.1:" + node.port() + "/test")) {
        for (int i = 0; i < DOCUMENTS; i++) {
          client
              .database("shop")
              .collection(i % 5 == 0 ? "orders" : "items")
              .insertOne(new Document("_id", i).append("text", "x".repeat(i)));
        }
      }
      Inspected running = Inspected.run(killed);
      assertThat(running.exitCode()).isEqualTo(1);
      assertThat(running.err()).contains("is in use by process " + node.pid());
      node.kill();
    }
  }

  private static Map<String, Integer> content(Path path) throws IOException {
    Map<String, Integer> content = new TreeMap<>();
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.toList()) {
        byte[] bytes = Files.isDirectory(file) ? new byte[0] : Files.readAllBytes(file);
        content.put(
            file + " " + Files.getLastModifiedTime(file).toMillis(), Arrays.hashCode(bytes));
      }
    }
    return content;
  }

  private static Path copy(Path to) throws IOException {
    try (Stream<Path> files = Files.walk(killed)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(killed.relativize(file).toString()));
      }
    }
    return to;
  }

  private static void delete(Path path) throws IOException {
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  @Test
  void aKilledNodesDirectoryIsWholeAndStaysAsItIs() throws IOException {
    Map<String, Integer> before = content(killed);
    Inspected overview = Inspected.run(killed, "--verify");
    assertThat(overview.err()).isEmpty();
    assertThat(overview.exitCode()).isZero();
    assertThat(overview.out()).contains("state         whole", "0000000000000001.log");
    Doc report = Json.parse(Inspected.run(killed, "--json").out());
    assertThat(report.get("damaged").bool()).isFalse();
    Inspected orders = Inspected.run(killed, "--entries", "0", "--ns", "shop.orders");
    assertThat(orders.exitCode()).isZero();
    assertThat(orders.out().lines().filter(line -> line.contains("\"op\": \"i\"")))
        .hasSize(DOCUMENTS / 5);
    String first = Inspected.run(killed, "--entries", "0", "--limit", "1").out();
    String ts = Json.write(Json.parse(first).get("ts"));
    assertThat(Inspected.run(killed, "--entry", ts).out()).isEqualTo(first);
    assertThat(Inspected.run(killed, "--entries", ts, ts).out()).isEqualTo(first);
    assertThat(Inspected.run(killed, "--entry", "5:1").err()).contains("the next one is");
    assertThat(content(killed)).isEqualTo(before);
  }

  @Test
  void documentsOfTheStableStoreCanBeSavedWithTheirTypes() throws Exception {
    Path stopped = copy(directory.resolve("stopped"));
    try (ServerProcess node = ServerProcess.start("256m", stopped)) {
      node.terminate();
      assertThat(node.exitCode()).isZero();
    }
    Inspected orders = Inspected.run(stopped, "--documents", "shop.orders");
    assertThat(orders.exitCode()).isZero();
    assertThat(orders.out()).hasLineCount(DOCUMENTS / 5).contains("{\"$numberInt\": \"495\"}");
    assertThat(Inspected.run(stopped, "--documents", "shop.none").err()).contains("no collection");
    assertThat(Inspected.run(stopped, "--documents", "shop").exitCode()).isEqualTo(2);
    aDamagedTableIsFoundWithoutAnOption(stopped);
  }

  private static void aDamagedTableIsFoundWithoutAnOption(Path stopped) throws IOException {
    assertThat(Inspected.run(stopped).exitCode()).isZero();
    Path table;
    try (Stream<Path> files = Files.list(stopped.resolve("base"))) {
      table =
          files
              .filter(file -> file.toString().endsWith(".sst"))
              .max(Comparator.comparingLong(file -> file.toFile().length()))
              .orElseThrow();
    }
    String name = flip(stopped, "base/" + table.getFileName(), Files.size(table) / 2);
    Inspected inspected = Inspected.run(stopped);
    assertThat(inspected.exitCode()).isEqualTo(3);
    assertThat(inspected.out()).contains(name + ": ");
  }

  @Test
  void damageIsFoundWhereItWasDone() {
    Seeds.forEach(10, DamagedDirectoryTest::damageAndInspect);
  }

  private static void damageAndInspect(RandomGenerator random) throws IOException {
    Path copy = copy(directory.resolve("copy"));
    try {
      String file = damage(copy, random);
      Inspected inspected = Inspected.run(copy, "--json");
      if (inspected.exitCode() == 0) {
        // what was cut off lay behind the last mark, so it looks like a write without a reply
        assertThat(inspected.out()).as(file).contains("\"torn\": \"segment " + SEGMENT);
        return;
      }
      assertThat(inspected.exitCode()).as(file + inspected).isEqualTo(3);
      assertThat(Json.write(Json.parse(inspected.out()).get("damage"))).contains(file);
      assertThat(Inspected.run(copy).out()).contains("DAMAGED", "Damage:", file);
    } finally {
      delete(copy);
    }
  }

  /** Damages one file; gives its name. */
  private static String damage(Path copy, RandomGenerator random) throws IOException {
    String segment = "oplog/" + SEGMENT;
    return switch (random.nextInt(5)) {
      case 0 -> flip(copy, segment, random.nextInt(HEADER_BYTES, 20 * HEADER_BYTES));
      case 1 -> flip(copy, segment, random.nextInt(16, 64));
      case 2 -> truncate(copy, segment, random.nextInt(HEADER_BYTES, 20 * HEADER_BYTES));
      case 3 -> delete(copy, List.of("FORMAT", "base/CURRENT").get(random.nextInt(2)));
      default -> {
        Files.write(copy.resolve("oplog/VOTE"), new byte[random.nextInt(1, 40)]);
        Files.deleteIfExists(copy.resolve("oplog/VOTE.2"));
        yield "oplog/VOTE";
      }
    };
  }

  private static String truncate(Path copy, String name, long size) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(copy.resolve(name).toFile(), "rw")) {
      file.setLength(size);
    }
    return name;
  }

  private static String delete(Path copy, String name) throws IOException {
    Files.delete(copy.resolve(name));
    return name.replaceAll("/.*", "");
  }

  /** Changes more bytes than the padding between two records has. */
  private static String flip(Path copy, String name, long offset) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(copy.resolve(name).toFile(), "rw")) {
      file.seek(offset);
      long present = file.readLong();
      file.seek(offset);
      file.writeLong(~present);
    }
    return name;
  }
}
