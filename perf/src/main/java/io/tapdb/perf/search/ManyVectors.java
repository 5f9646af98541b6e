// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import static io.tapdb.perf.search.Figures.OURS;

import io.tapdb.harness.load.Targets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.BsonDocument;

/**
 * Loads many vectors into a collection that has its index already, and watches the node's memory.
 */
final class ManyVectors {
  private static final String NAME = "many";
  private static final long LOOK_NANOS = 200_000_000;
  private static final int SEARCHES = 10;

  /** Resident memory without mapped files, which the system takes back when it needs the room. */
  private static final Pattern OWN_MEMORY = Pattern.compile("RssAnon:\\s*(\\d+) kB");

  private final Vectors vectors;
  private final SearchNode node;
  private final Figures figures;
  private long peakKilobytes;

  ManyVectors(Vectors vectors, SearchNode node, Figures figures) {
    this.vectors = vectors;
    this.node = node;
    this.figures = figures;
  }

  void run(int count, double graphMinutes) throws IOException {
    String row = String.format(Locale.ROOT, "%,d vectors: ", count);
    Targets targets = figures.report().targets();
    node.createIndex(NAME, "vectorSearch", VectorRows.definition(vectors));
    long from = System.nanoTime();
    CompletableFuture<Boolean> load =
        CompletableFuture.supplyAsync(() -> loadAndFind(count), Thread.ofPlatform()::start);
    watchUntil(load::isDone);
    figures.note(row + "until the last is found", OURS, (System.nanoTime() - from) / 1e9, "s");
    targets.condition(row + "the last is found at once", load.join(), "");
    long loaded = System.nanoTime();
    BooleanSupplier rest = node.rest(NAME);
    watchUntil(() -> rest.getAsBoolean() || System.nanoTime() - loaded > graphMinutes * 60e9);
    if (rest.getAsBoolean()) {
      figures.note(row + "until all are in graphs", OURS, (System.nanoTime() - from) / 1e9, "s");
    } else {
      targets.inconclusive(row + "graphs", "complete", "not within --graph-minutes");
    }
    long searching = System.nanoTime();
    for (int query = 0; query < SEARCHES; query++) {
      var unused = nearest(vectors.query(query));
    }
    figures.note(row + "a search", OURS, (System.nanoTime() - searching) / 1e6 / SEARCHES, "ms");
    figures.note(row + "segments", OURS, node.state(NAME).getInteger("segments"), "");
    double peak = peakKilobytes / 1024.0;
    figures.note(row + "most memory", OURS, peak, "MiB");
    targets.atMost(row + "memory", SearchNode.MEMORY_MEGABYTES, peak, " MiB");
  }

  private boolean loadAndFind(int count) {
    node.load(NAME, count, id -> VectorRows.document(id, vectors.further(id)));
    return nearest(vectors.further(count - 1)).contains(count - 1);
  }

  private List<Integer> nearest(float[] vector) {
    return node.nearest(NAME, vector, 100, new BsonDocument());
  }

  private void watchUntil(BooleanSupplier done) throws IOException {
    Path status = Path.of("/proc", Long.toString(node.pid()), "status");
    do {
      LockSupport.parkNanos(LOOK_NANOS);
      Matcher memory = OWN_MEMORY.matcher(Files.readString(status));
      if (memory.find()) {
        peakKilobytes = Math.max(peakKilobytes, Long.parseLong(memory.group(1)));
      }
    } while (!done.getAsBoolean());
  }
}
