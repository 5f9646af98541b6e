// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.stream;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.stream.CommandStream;
import io.tapdb.harness.stream.StreamTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.bson.Document;

/** How fast a stream continues on another member, and how fast it reads what it has missed. */
final class Resumption {
  private static final int BATCH = 5000;
  private static final StreamTarget STREAM = StreamTarget.collection("test", "resumed");

  private final TestCluster set;
  private final TapClient client;
  private final TapCollection<Document> documents;

  Resumption(TestCluster set, TapClient client) {
    this.set = set;
    this.client = client;
    this.documents = client.database().collection(STREAM.collection());
  }

  /** Milliseconds until another member shows the next event, in order. */
  List<Double> millisElsewhere(int rounds) {
    List<Double> millis = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      int member = round % set.size();
      int other = (member + 1) % set.size();
      Document place;
      try (CommandStream stream = CommandStream.open(set.direct(member), STREAM)) {
        documents.insertOne(new Document("round", round));
        place = stream.take(1).getFirst().get("_id", Document.class);
      }
      documents.withWriteConcern(TapWriteConcern.of(set.size())).insertOne(new Document());
      long from = System.nanoTime();
      try (CommandStream stream = CommandStream.open(set.direct(other), STREAM.after(place))) {
        var unused = stream.take(1);
        millis.add((System.nanoTime() - from) / 1e6);
      }
    }
    return millis.stream().sorted().toList();
  }

  /** Entries a second that a stream reads, if it was away while others wrote so many. */
  double entriesPerSecond(int entries) {
    int primary = set.primary();
    Document place;
    try (CommandStream stream = CommandStream.open(set.direct(primary), STREAM)) {
      place = stream.place();
    }
    TapCollection<Document> others = client.database().collection("others");
    for (int from = 0; from < entries; from += BATCH) {
      others.insertMany(
          IntStream.range(from, Math.min(entries, from + BATCH))
              .mapToObj(i -> new Document("_id", i))
              .toList());
    }
    documents.insertOne(new Document());
    long from = System.nanoTime();
    try (CommandStream stream = CommandStream.open(set.direct(primary), STREAM.after(place))) {
      var unused = stream.take(1);
    }
    return entries * 1e9 / (System.nanoTime() - from);
  }
}
