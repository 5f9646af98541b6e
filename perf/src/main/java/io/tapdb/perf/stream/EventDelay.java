// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.stream;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.stream.CommandStream;
import io.tapdb.harness.stream.StreamReaders;
import io.tapdb.harness.stream.StreamTarget;
import io.tapdb.perf.load.PacedLoad;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.bson.Document;

/**
 * How much later a client has the event of a write than the acknowledgement by a majority. Each of
 * the streams shows another part of the writes to one collection.
 */
final class EventDelay {
  private static final int WAIT_MILLIS = 1000;
  private static final long HIGHEST_NANOS = 600_000_000_000L;

  private final TestCluster set;
  private final TapCollection<Document> documents;
  private final int streams;
  private final AtomicInteger numbers = new AtomicInteger();
  private final AtomicInteger shown = new AtomicInteger();

  /** For each write whose event or acknowledgement has arrived: when. */
  private final Map<Integer, Long> arrived = new ConcurrentHashMap<>();

  private final Histogram nanos = new ConcurrentHistogram(HIGHEST_NANOS, 3);

  /** Nothing is measured yet. */
  EventDelay(TestCluster set, TapClient client, String collection, int streams) {
    this.set = set;
    this.documents = client.database().collection(collection);
    this.streams = streams;
  }

  /** Writes at a constant rate, and returns the delays in nanoseconds. */
  Histogram measure(int perSecond, int seconds) throws InterruptedException {
    TapClient primary = set.direct(set.primary());
    try (StreamReaders readers =
        new StreamReaders(
            streams, WAIT_MILLIS, i -> CommandStream.open(primary, part(i)), this::received)) {
      var unused = new PacedLoad(perSecond, seconds).run(this::write);
      TestCluster.await("all events", () -> shown.get() == numbers.get());
      readers.check();
    }
    return nanos;
  }

  private StreamTarget part(int stream) {
    Document filter = new Document("fullDocument.part", stream);
    return StreamTarget.collection("test", documents.name()).then(new Document("$match", filter));
  }

  private void write() {
    int number = numbers.getAndIncrement();
    documents.insertOne(new Document("_id", number).append("part", number % streams));
    Long event = arrived.putIfAbsent(number, System.nanoTime());
    if (event != null) {
      nanos.recordValue(0);
    }
  }

  private void received(int stream, Document event) {
    long now = System.nanoTime();
    int number = event.get("documentKey", Document.class).getInteger("_id");
    Long acknowledged = arrived.putIfAbsent(number, now);
    if (acknowledged != null) {
      nanos.recordValue(Math.min(now - acknowledged, HIGHEST_NANOS));
    }
    shown.incrementAndGet();
  }
}
