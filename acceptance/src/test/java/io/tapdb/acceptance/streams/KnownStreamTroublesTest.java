// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.node.LiveHeap;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.stream.CommandStream;
import io.tapdb.harness.stream.StreamReaders;
import io.tapdb.harness.stream.StreamTarget;
import io.tapdb.harness.stream.TurnedLog;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: what users of change streams suffer from elsewhere does not happen here. Each test counts
 * events, threads or bytes; {@code perf/bench streams} measures the times.
 */
@Tag("release")
class KnownStreamTroublesTest {
  private static final int MANY = 1000;
  private static final int FEW = 100;
  private static final int UPDATES = 10_000;
  private static final int BATCH = 1000;
  private static final int KILOBYTE = 1000;
  private static final int WAIT_MILLIS = 60_000;

  @TempDir private static Path directory;

  private static TestCluster set;
  private static TapClient client;

  @BeforeAll
  static void start() throws IOException {
    set = TestCluster.start(directory.resolve("one"), SetShape.of(1).withHeap(512));
    client = set.connect("&w=majority");
  }

  @AfterAll
  static void stop() {
    client.close();
    set.close();
  }

  private static TapCollection<Document> collection(String name) {
    return client.database().collection(name);
  }

  private static StreamReaders filtered(int count, StreamReaders.Receiver receiver) {
    StreamTarget all = StreamTarget.collection("test", "filtered");
    return new StreamReaders(
        count,
        WAIT_MILLIS,
        i ->
            CommandStream.open(
                set.direct(0),
                all.then(new Document("$match", new Document("fullDocument._id", i)))),
        receiver);
  }

  /** Names of the node's threads in or outside its pools, without numbers and the JVM's own. */
  private static List<String> threads(boolean pooled) throws IOException {
    Path tasks = Path.of("/proc", String.valueOf(set.process(0).pid()), "task");
    try (Stream<Path> all = Files.list(tasks)) {
      return all.map(KnownStreamTroublesTest::name)
          .filter(name -> !name.matches("(?s)(C[12] Comp|GC |G1 |Attach).*"))
          .filter(name -> name.matches("(?s)(worker|brief|packer|reserve)-.*") == pooled)
          .map(name -> name.replaceAll("\\d|\\n", ""))
          .toList();
    }
  }

  /** The first thread of a kind may start at any time. */
  private static int beyondTheFirstOfEachKind(List<String> threads) {
    return threads.size() - Set.copyOf(threads).size();
  }

  private static String name(Path task) {
    try {
      return Files.readString(task.resolve("comm"));
    } catch (IOException ended) {
      return "Attach";
    }
  }

  @Test
  void aThousandStreamsShowEachItsChangeAndTakeNoThreads() throws IOException {
    int threads;
    long bytes;
    try (StreamReaders some = filtered(FEW, (stream, event) -> {})) {
      threads = beyondTheFirstOfEachKind(threads(false));
      bytes = LiveHeap.bytes(set.process(0).pid());
      some.check();
    }
    Map<Integer, List<Object>> shown = new ConcurrentHashMap<>();
    try (StreamReaders all =
        filtered(
            MANY,
            (stream, event) ->
                shown
                    .computeIfAbsent(stream, any -> new ArrayList<>())
                    .add(event.get("documentKey", Document.class).get("_id")))) {
      // for a moment, a new thread of a pool has the name of the one that started it
      Eventually.passes(
          () -> {
            List<String> now = threads(false);
            assertThat(beyondTheFirstOfEachKind(now)).as("%s", now).isLessThanOrEqualTo(threads);
          });
      // the pools grow for a while after a burst of requests
      assertThat(threads(true)).hasSizeLessThan(MANY / 5);
      long each = (LiveHeap.bytes(set.process(0).pid()) - bytes) / (MANY - FEW);
      assertThat(each).as("bytes of a stream").isLessThan(50 * KILOBYTE);
      collection("filtered")
          .insertMany(IntStream.range(0, MANY).mapToObj(i -> new Document("_id", i)).toList());
      TestCluster.await("all events", () -> shown.size() == MANY);
      all.check();
    }
    assertThat(shown)
        .isEqualTo(
            IntStream.range(0, MANY)
                .boxed()
                .collect(Collectors.toMap(i -> i, i -> List.<Object>of(i))));
  }

  @Test
  void aStreamIsResumedAfterAnEventThatItsNewPipelineLeavesOut() {
    StreamTarget database = StreamTarget.database("test");
    Document place;
    try (CommandStream both =
        CommandStream.open(set.direct(0), database.then(of(List.of("first", "second"))))) {
      collection("first").insertOne(new Document("_id", 1));
      place = both.take(1).getFirst().get("_id", Document.class);
    }
    try (CommandStream second =
        CommandStream.open(set.direct(0), database.then(of(List.of("second"))).after(place))) {
      collection("second").insertOne(new Document("_id", 2));
      assertThat(second.take(1))
          .singleElement()
          .extracting("documentKey")
          .isEqualTo(new Document("_id", 2));
    }
  }

  private static Document of(List<String> collections) {
    Document name = new Document("ns.coll", new Document("$in", collections));
    return new Document(
        "$match", new Document("$and", List.of(new Document("ns.db", "test"), name)));
  }

  @Test
  void eachOfManyUpdatesIsShownWithTheStatesOfItsTime() {
    Document images = new Document("changeStreamPreAndPostImages", new Document("enabled", true));
    client.database().createCollection("counted", images);
    collection("counted").insertOne(new Document("_id", 1).append("n", 0));
    StreamTarget target =
        StreamTarget.collection("test", "counted")
            .with("fullDocument", "required")
            .with("fullDocumentBeforeChange", "required");
    try (CommandStream stream = CommandStream.open(set.direct(0), target)) {
      Document statement =
          new Document("q", new Document("_id", 1))
              .append("u", new Document("$inc", new Document("n", 1)));
      for (int i = 0; i < UPDATES; i += BATCH) {
        List<Document> statements = IntStream.range(0, BATCH).mapToObj(any -> statement).toList();
        var unused =
            client
                .database()
                .runCommand(new Document("update", "counted").append("updates", statements));
      }
      List<Document> events = stream.take(UPDATES);
      assertThat(events).extracting(event -> n(event, "fullDocument")).isEqualTo(numbers(1));
      assertThat(events)
          .extracting(event -> n(event, "fullDocumentBeforeChange"))
          .isEqualTo(numbers(0));
    }
  }

  private static Integer n(Document event, String document) {
    return event.get(document, Document.class).getInteger("n");
  }

  private static List<Integer> numbers(int from) {
    return IntStream.range(from, from + UPDATES).boxed().toList();
  }

  @Test
  void aTurnOfTheOplogFreesImagesAndKeepsThePlaceOfASilentCollection() throws IOException {
    try (TestCluster small = TestCluster.start(directory.resolve("small"), TurnedLog.shape());
        TapClient user = small.connect("&w=majority")) {
      TurnedLog log = new TurnedLog(small, user);
      TurnedLog.Space space = log.space(5000);
      assertThat(space.leftBytes()).as("%s", space).isLessThan(space.imageBytes() / 4);
      // resumes, or fails
      assertThat(log.resume()).isPositive();
    }
  }
}
