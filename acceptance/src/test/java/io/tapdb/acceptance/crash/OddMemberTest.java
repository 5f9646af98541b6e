// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.store.HeapSpillStore;
import io.tapdb.engine.store.RecordCache;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.engine.store.io.RocksStableStore;
import io.tapdb.harness.set.SetAccess;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.sim.member.OneEntry;
import io.tapdb.testkit.TestCa;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: members with logins and TLS name one changed document, also among a million or {@code
 * -Ddocuments}, and {@code resync} mends it. Method: one bit is changed in the store of a stopped
 * member, under a new checksum.
 */
class OddMemberTest {
  private static final int BATCH = 5000;

  @TempDir private Path directory;

  @Test
  @Tag("release")
  void oneChangedDocumentIsNamedUntilItsMemberIsRecopied() throws Exception {
    findAndMend(300);
  }

  @Test
  @Tag("release")
  void soIsOneOfAMillion() throws Exception {
    findAndMend(Integer.getInteger("documents", 1_000_000));
  }

  private void findAndMend(int documents) throws Exception {
    TestCa ca = TestCa.create(directory, "ca");
    SetAccess access =
        SetAccess.withLogins(directory)
            .withTls(ca.file(), ca.issue("member", "CN=localhost").file());
    SetShape shape =
        SetShape.of(3)
            .withSetting("electionTimeoutMillis", 300_000)
            .withParameter("comparisonTimePercent", 100)
            .withParameter("comparisonKBPerSec", 1 << 20);
    try (TestCluster set = TestCluster.start(directory, shape, access);
        TapClient client = set.connect("&w=3")) {
      TapCollection<Document> collection = client.database("test").collection("c");
      for (int first = 0; first < documents; first += BATCH) {
        collection.insertMany(
            IntStream.range(first, Math.min(first + BATCH, documents))
                .mapToObj(id -> new Document("_id", id).append("v", "value"))
                .toList());
      }
      int odd = (set.awaitPrimary() + 1) % 3;
      set.admin(odd, new Document("fsync", 1));
      set.process(odd).stop();
      int id = documents * 2 / 3;
      plant(set.dataDirectory(odd).resolve("base"), id + 1);
      set.startMember(odd);

      Document finding = compare(set, documents).getFirst();
      assertThat(finding).containsEntry("host", set.host(odd));
      assertThat(finding.getList("differences", Document.class))
          .singleElement()
          .satisfies(
              each -> assertThat(each).containsEntry("ns", "test.c").containsEntry("_id", id));
      assertThat(SetChecks.hasLogged(set, set.primary(), "have different data")).isTrue();
      assertThat(finding.getString("command")).contains("{resync: 1}", set.host(odd));

      set.admin(odd, new Document("resync", 1));
      TestCluster.await("the copy", Duration.ofMinutes(5), () -> isRecopied(set.log(odd)));
      SetChecks.awaitState(set, odd, "SECONDARY");
      assertThat(compare(set, documents)).isEmpty();
    }
  }

  /** Reads the file, since a member that is replacing its data refuses commands. */
  private static boolean isRecopied(Path log) {
    try {
      return Files.readString(log, StandardCharsets.ISO_8859_1).contains("Replaced the data");
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static void plant(Path base, long recordId) throws IOException {
    StableStore stable = RocksStableStore.open(base, 8 << 20);
    StoreSettings settings = new StoreSettings(1 << 20, 4 << 20, 64 << 20, 0, 0);
    try (VersionStore store =
            new VersionStore(stable, new HeapSpillStore(), RecordCache.NONE, settings);
        Snapshot snapshot = store.open()) {
      int table =
          new CatalogHistory(snapshot).newest().find(new Namespace("test", "c")).recordTable();
      byte[] document = snapshot.record(table, recordId);
      document[document.length - 3] ^= 1;
      stable.flush(new OneEntry(table, Tables.recordKey(recordId), document), stable.flushed());
    }
  }

  /** The differences after a pass that has left nothing out. */
  private static List<Document> compare(TestCluster set, int documents) {
    set.awaitHealthy();
    int primary = set.awaitPrimary();
    Document ask = new Document("replSetHealth", 1);
    // the primary leaves a member out until a heartbeat has shown that it is back
    TestCluster.await(
        "a pass over all members",
        Duration.ofMinutes(10),
        () -> {
          set.admin(primary, new Document("replSetCompare", 1));
          TestCluster.await(
              "the end of the pass",
              Duration.ofMinutes(10),
              () ->
                  !set.admin(primary, ask)
                      .get("comparison", Document.class)
                      .containsKey("running"));
          return last(set.admin(primary, ask)).getLong("notCompared") == 0;
        });
    Document health = set.admin(primary, ask);
    assertThat(last(health).getLong("entries")).isGreaterThan(2L * documents);
    return health.getList("problems", Document.class).stream()
        .filter(each -> each.getString("problem").equals("membersDiffer"))
        .toList();
  }

  private static Document last(Document health) {
    return health.getEmbedded(List.of("comparison", "last"), Document.class);
  }
}
