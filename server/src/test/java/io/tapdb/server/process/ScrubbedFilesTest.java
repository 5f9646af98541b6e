// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.oplog.TwinFile;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.NodeData;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search for damage, and {@code validate}, on real files. */
@Tag("full")
class ScrubbedFilesTest {
  private static final Map<String, String> FAST = Map.of("scrubMBPerSec", "1000");

  @TempDir Path directory;

  private static List<Damage> scrub(RunningServer server, RawClient client) {
    NodeData data = server.node().data();
    data.damage().forget(any -> true);
    client.run("admin", Json.parse("{scrub: 1}"));
    Eventually.until("the pass has ended", () -> data.scrubs().passes().current() == null);
    return data.damage().all();
  }

  private Path largest(String part, String name) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("data").resolve(part))) {
      return files
          .filter(each -> each.getFileName().toString().contains(name))
          .max(
              Comparator.comparingLong((Path each) -> each.toFile().length())
                  .thenComparing(Comparator.reverseOrder()))
          .orElseThrow();
    }
  }

  private static void flip(Path path, long at) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.seek(at);
      int present = file.read();
      file.seek(at);
      file.write(present ^ 1);
    }
  }

  private static void flush(RawClient client) {
    assertThat(client.run("admin", Json.parse("{fsync: 1}")).get("ok").float64()).isEqualTo(1);
  }

  @Test
  void everyKindOfFileIsFoundFlippedOrMissing() throws IOException {
    try (RunningServer server = RunningServer.start(directory, FAST);
        RawClient client = server.client()) {
      client.fill("c", 500, 1000);
      client.run("local", Json.parse("{insert: 'notes', documents: [{}]}"));
      flush(client);
      assertThat(scrub(server, client)).isEmpty();
      Map<Path, Integer> places =
          Map.of(
              largest("base", ".sst"), 1000,
              largest("base", "MANIFEST"), 20,
              largest("base", "CURRENT"), 12,
              largest("local", ".log"), 20,
              largest("oplog", ".log"), 4200,
              directory.resolve("data/FORMAT"), 2);
      for (Map.Entry<Path, Integer> place : places.entrySet()) {
        Path file = place.getKey();
        String name = file.getFileName().toString();
        flip(file, place.getValue());
        assertThat(scrub(server, client)).extracting(Damage::file).containsExactly(name);
        flip(file, place.getValue());
        Path aside = Files.move(file, directory.resolve("aside"));
        if (!file.getParent().endsWith("local")) {
          assertThat(scrub(server, client)).extracting(Damage::file).contains(name);
        }
        Files.move(aside, file);
      }
      assertThat(scrub(server, client)).isEmpty();
      Files.delete(directory.resolve("data").resolve(TwinFile.twinOf("FORMAT")));
      assertThat(scrub(server, client)).extracting(Damage::file).containsExactly("FORMAT");
    }
  }

  @Test
  void filesThatComeAndGoRaiseNoAlarm() throws IOException {
    try (RunningServer server =
            RunningServer.start(directory, Map.of("scrubMBPerSec", "4", "scrubIntervalSecs", "1"));
        RawClient client = server.client()) {
      client.fill("c", 200, 1000);
      for (int round = 0; round < 10; round++) {
        if (server.node().data().scrubs().passes().current() == null) {
          client.run("admin", Json.parse("{scrub: 1}"));
        }
        client.ok("{update: 'c', updates: [{q: {}, u: {$inc: {n: 1}}, multi: true}]}");
        client.run("local", Json.parse("{insert: 'notes', documents: [{}]}"));
        client.ok("{compact: 'c'}");
      }
      Eventually.until(
          "a pass has ended", () -> server.node().data().scrubs().passes().last() != null);
      assertThat(server.node().data().damage().all()).isEmpty();
    }
  }

  @Test
  void validateNamesADamagedFileAndTheNodeGoesOn() throws IOException {
    try (RunningServer server = RunningServer.start(directory, FAST);
        RawClient client = server.client()) {
      client.fill("c", 3000, 1000);
    }
    Path file = largest("base", ".sst");
    String name = file.getFileName().toString();
    long at = Files.size(file) / 3;
    flip(file, at);
    try (RunningServer server = RunningServer.start(directory, FAST);
        RawClient client = server.client()) {
      for (Doc report :
          List.of(
              client.ok("{validate: 'c'}"), client.run("admin", Json.parse("{validateAll: 1}")))) {
        assertThat(report.get("valid").bool()).isFalse();
        assertThat(report.get("errors").toString()).contains(name);
      }
      assertThat(client.ok("{serverStatus: 1}").get("damage").toString())
          .contains(name, "validate");
      flip(file, at);
    }
  }
}
