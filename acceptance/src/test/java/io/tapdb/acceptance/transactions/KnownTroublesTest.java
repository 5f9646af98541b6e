// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.acceptance.SharedSet;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapOptions;
import io.tapdb.harness.load.BusyClients;
import io.tapdb.harness.node.LiveHeap;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.transaction.CommandSession;
import io.tapdb.harness.transaction.CommandTransaction;
import io.tapdb.harness.transaction.HotDocument;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bson.Document;
import org.bson.types.Binary;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: what users of transactions suffer from elsewhere does not happen here. Each test counts
 * attempts, errors or bytes; {@code perf/bench transactions} measures the same under full load.
 */
@ExtendWith(SharedSet.class)
@Tag("release")
class KnownTroublesTest {
  private static final int LOCK_TIMEOUT = 24;
  private static final int NO_SUCH_TRANSACTION = 251;
  private static final int TRANSACTION_TOO_LARGE = 257;
  private static final int MEGABYTE = 1 << 20;
  private static final int HEAP_MEGABYTES = 256;
  private static final int MEMTABLE_BYTES = HEAP_MEGABYTES * MEGABYTE / 16;
  private static final Document CHANGE = new Document("$inc", new Document("n", 1));

  @TempDir private static Path directory;

  private static TestCluster set;
  private static TapClient client;

  @BeforeAll
  static void start() throws IOException {
    SetShape shape =
        SetShape.of(1)
            .withHeap(HEAP_MEGABYTES)
            .withParameter("syncdelay", 1)
            // however busy the machine is
            .withParameter("transactionWaitMillis", 30_000);
    set = TestCluster.start(directory.resolve("one"), shape);
    client = set.connect("&w=majority");
  }

  @AfterAll
  static void stop() {
    client.close();
    set.close();
  }

  private static int code(ThrowingCallable statement) {
    return catchThrowableOfType(TapCommandException.class, statement).code();
  }

  private static CommandTransaction change(String collection, int id) {
    CommandTransaction transaction = new CommandSession(client).begin();
    assertThat(transaction.update(collection, new Document("_id", id), CHANGE)).isTrue();
    return transaction;
  }

  @Test
  void clientsOfAHotDocumentQueueUpInsteadOfFailing() {
    HotDocument hot = new HotDocument(client);
    HotDocument.Count count = hot.run(32, 1000);
    assertThat(count.each()).as("attempts for each commit").isLessThanOrEqualTo(1.05);
    assertThat(hot.counted()).isEqualTo(count.commits());
    assertThat(hot.inserted()).isEqualTo(count.commits());
  }

  @Test
  void noLockTimesOutWhileIndexesAreCreated() {
    client.database().createCollection("indexed");
    Map<Integer, Integer> failures = new ConcurrentHashMap<>();
    ThreadLocal<CommandSession> sessions =
        ThreadLocal.withInitial(() -> new CommandSession(client));
    try (BusyClients writers = new BusyClients(8, () -> insert(sessions.get(), failures))) {
      for (int round = 0; writers.done() < 1000; round++) {
        Document key = new Document("n", 1).append("round" + round, 1);
        String name = client.database().collection("indexed").createIndex(key);
        client.database().collection("indexed").dropIndex(name);
      }
    }
    assertThat(failures).doesNotContainKey(LOCK_TIMEOUT);
  }

  /** Inserts two documents in a transaction, until it is committed. */
  private static void insert(CommandSession session, Map<Integer, Integer> failures) {
    while (true) {
      try {
        CommandTransaction transaction = session.begin();
        transaction.insert("indexed", new Document("n", 1));
        transaction.insert("indexed", new Document("n", 2));
        transaction.commit();
        return;
      } catch (TapCommandException failed) {
        failures.merge(failed.code(), 1, Integer::sum);
        if (!CommandTransaction.isTransient(failed)) {
          throw failed;
        }
      }
    }
  }

  @Test
  void theTimeLimitMattersOnlyIfAnotherWriteIsInTheWay() {
    client
        .database()
        .collection("old")
        .insertMany(List.of(new Document("_id", 1), new Document("_id", 2)));
    set.parameter("transactionLifetimeLimitSeconds", 1);
    CommandTransaction alone = change("old", 1);
    CommandTransaction met = change("old", 2);
    // waits until the limit, which both are past then
    client.database().collection("old").updateOne(new Document("_id", 2), CHANGE);
    assertThat(code(() -> met.find("old", new Document()))).isEqualTo(NO_SUCH_TRANSACTION);
    alone.commit();
    set.parameter("transactionLifetimeLimitSeconds", 60);
    assertThat(client.database().collection("old").countDocuments(new Document("n", 1)))
        .isEqualTo(2);
  }

  @Test
  void anOpenTransactionHoldsOneMemtableOfThePast() throws Exception {
    client.database().collection("held").insertOne(new Document("_id", 1));
    writeMuch(1);
    long[] before = memory();
    CommandTransaction open = change("held", 1);
    writeMuch(2);
    TestCluster.await(
        "the memory of what has been flushed",
        () -> memory()[0] - before[0] <= MEMTABLE_BYTES && memory()[1] <= MEMTABLE_BYTES);
    open.commit();
  }

  /** Overwrites the same documents with more than all memtables hold. */
  private static void writeMuch(int round) {
    for (int i = 0; i < 10 * MEMTABLE_BYTES / MEGABYTE; i++) {
      client
          .database()
          .collection("much")
          .updateOne(
              new Document("_id", i % 16),
              new Document(
                  "$set",
                  new Document("all", new Binary(new byte[MEGABYTE])).append("round", round)),
              new TapOptions().upsert(true));
    }
  }

  /** Bytes of live objects, and bytes of spilled versions. */
  private static long[] memory() {
    try (Stream<Path> scratch = Files.walk(set.dataDirectory(0).resolve("scratch"))) {
      return new long[] {
        LiveHeap.bytes(set.process(0).pid()),
        scratch.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum()
      };
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aTransactionThatIsTooLargeFailsAtTheStatement(TestCluster three) {
    try (TapClient large = three.connect("")) {
      CommandSession session = new CommandSession(large);
      CommandTransaction fits = session.begin();
      insertMegabytes(fits, 0, 40);
      fits.commit(new Document("w", 3));
      for (int member = 0; member < three.size(); member++) {
        assertThat(three.hash(member, "test")).isEqualTo(three.hash(0, "test"));
      }
      CommandTransaction tooLarge = session.begin();
      assertThat(
              catchThrowableOfType(
                  TapCommandException.class, () -> insertMegabytes(tooLarge, 40, 60)))
          .hasMessageContaining("48")
          .extracting(TapCommandException::code)
          .isEqualTo(TRANSACTION_TOO_LARGE);
      assertThat(large.database().collection("large").countDocuments(new Document())).isEqualTo(40);
    }
  }

  private static void insertMegabytes(CommandTransaction transaction, int first, int count) {
    for (int i = 0; i < count; i += 10) {
      transaction.insert(
          "large",
          IntStream.range(first + i, first + i + 10)
              .mapToObj(
                  id -> new Document("_id", id).append("all", new Binary(new byte[MEGABYTE - 100])))
              .toArray(Document[]::new));
    }
  }
}
