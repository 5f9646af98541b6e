// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.undo;

import io.tapdb.driver.TapCollection;
import io.tapdb.harness.load.BusyClients;
import io.tapdb.perf.load.Alternation;
import io.tapdb.perf.load.PairedRatio;
import io.tapdb.perf.load.Report;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.bson.Document;

/**
 * Mistakes and their undos, in a collection of just those documents and in one of ten times as
 * many. A neighbour meanwhile reads and writes another collection.
 *
 * @param documents how many a mistake changes
 */
record UndoSpeed(Orders orders, int documents) {
  private static final String SMALL = "small";
  private static final String LARGE = "large";
  private static final String NEIGHBOUR = "neighbour";
  private static final int LARGER = 10;
  private static final long NEIGHBOUR_PAUSE_NANOS = 5_000_000;
  private static final double MAX_TIMES_MISTAKE = 3;

  /** The same time, within the spread of a build against itself. */
  private static final double MAX_TIMES_SMALL = 1.1;

  private enum Mistake {
    UPDATE,
    DELETE
  }

  void measure(int warmUp, int rounds, Report report) {
    orders.load(SMALL, documents);
    orders.load(LARGE, LARGER * documents);
    orders.load(NEIGHBOUR, 1);
    orders.flush();
    try (BusyClients neighbour = new BusyClients(1, this::shortRequests)) {
      for (Mistake mistake : Mistake.values()) {
        Alternation results = new Alternation();
        for (int round = -warmUp; round < rounds; round++) {
          for (String name : round % 2 == 0 ? List.of(SMALL, LARGE) : List.of(LARGE, SMALL)) {
            play(mistake, name, neighbour, round < 0 ? new Alternation() : results);
          }
        }
        show(mistake.name().toLowerCase(Locale.ROOT), results, report);
      }
    }
  }

  private void shortRequests() {
    LockSupport.parkNanos(NEIGHBOUR_PAUSE_NANOS);
    TapCollection<Document> one = orders.in(NEIGHBOUR);
    var unused = one.find(new Document("_id", 0)).first();
    one.updateOne(new Document("_id", 0), new Document("$inc", new Document("price", 1)));
  }

  private void play(Mistake mistake, String name, BusyClients neighbour, Alternation results) {
    TapCollection<Document> all = orders.in(name);
    Document some = new Document("_id", new Document("$lt", documents));
    Runnable wrong =
        mistake == Mistake.UPDATE
            ? () -> all.updateMany(some, new Document("$set", new Document("price", 0)))
            : () -> all.deleteMany(some);
    time("mistake " + name, wrong, neighbour, results);
    Document list = orders.admin(new Document("listUndo", 1).append("limit", 1));
    String id = list.getList("statements", Document.class).getFirst().getString("id");
    time("undo " + name, () -> undo(id), neighbour, results);
  }

  private void undo(String id) {
    Document reply = orders.admin(new Document("undo", id).append("apply", true));
    Document outcome = reply.getList("collections", Document.class).getFirst();
    if (outcome.getLong("restored") != documents) {
      throw new IllegalStateException("an undo has not restored all documents: " + reply);
    }
  }

  private void time(String name, Runnable work, BusyClients neighbour, Alternation results) {
    var unused = neighbour.newLatencies();
    long begun = System.nanoTime();
    work.run();
    results.add(name, (System.nanoTime() - begun) / 1e9);
    Histogram latencies = neighbour.newLatencies();
    results.add("p99 " + name, (latencies.getValueAtPercentile(99) - NEIGHBOUR_PAUSE_NANOS) / 1e6);
    orders.flush();
  }

  private void show(String mistake, Alternation results, Report report) {
    for (String size : List.of(SMALL, LARGE)) {
      String name = "undo / " + mistake + ", " + size + " collection";
      PairedRatio ratio = results.ratio("undo " + size, "mistake " + size);
      report.line(
          String.format(
              Locale.ROOT,
              "%-36s %.2f s / %.2f s: %s; the neighbour's p99 %.0f ms / %.0f ms",
              name,
              results.median("undo " + size),
              results.median("mistake " + size),
              ratio,
              results.median("p99 undo " + size),
              results.median("p99 mistake " + size)));
      report.add(ratio.toDocument(name));
      ratio.judgeAtMost(report.targets(), name, MAX_TIMES_MISTAKE);
    }
    String name = "undo of the " + mistake + ", large / small collection";
    PairedRatio growth = results.ratio("undo " + LARGE, "undo " + SMALL);
    report.line(String.format(Locale.ROOT, "%-50s %s", name, growth));
    report.add(growth.toDocument(name));
    growth.judgeAtMost(report.targets(), name, MAX_TIMES_SMALL);
  }
}
