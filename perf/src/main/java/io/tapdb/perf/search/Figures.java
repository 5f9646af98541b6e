// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import io.tapdb.perf.load.Alternation;
import io.tapdb.perf.load.Report;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.bson.Document;

/**
 * Takes and reports the figures of all parts in one way.
 *
 * @param warmUp the seconds of each kind of query that do not count
 * @param seconds the length of one of the {@code pairs} intervals of a side
 */
record Figures(Report report, double warmUp, int pairs, double seconds) {
  static final String OURS = "TapDB";
  static final String THEIRS = "PostgreSQL";

  /** The clients that keep two cores busy. */
  static final int MANY_CLIENTS = 4;

  void note(String name, String side, double value, String unit) {
    report.line(String.format(Locale.ROOT, "%-60s %-10s %,12.3f %s", name, side, value, unit));
    report.add(
        new Document("name", name)
            .append("side", side)
            .append("value", value)
            .append("unit", unit));
  }

  /** Has some clients ask one query after the other; returns the queries a second. */
  static double rate(Search search, int clients, double seconds, AtomicInteger next) {
    int first = next.get();
    long from = System.nanoTime();
    Runnable client =
        () -> {
          do {
            var unused = search.top(next.getAndIncrement());
          } while (System.nanoTime() - from < seconds * 1e9);
        };
    Stream.generate(() -> CompletableFuture.runAsync(client, Thread.ofPlatform()::start))
        .limit(clients)
        .toList()
        .forEach(CompletableFuture::join);
    return (next.get() - first) * 1e9 / (System.nanoTime() - from);
  }

  /** Asks until client and node have compiled what runs once in a query, after 15,000 of them. */
  void warm(Search search) {
    ask(search, warmUp);
  }

  private static void ask(Search search, double seconds) {
    var unused = rate(search, 1, seconds, new AtomicInteger());
  }

  /** Compares the queries a second in turns, with one client and with many. */
  void compareSpeed(String name, Map<String, Search> sides, double goal)
      throws IOException, InterruptedException {
    // enough to fill the caches with what these queries read
    sides.values().forEach(search -> ask(search, warmUp / 10));
    for (int clients : new int[] {1, MANY_CLIENTS}) {
      String row = name + (clients == 1 ? ", 1 client" : ", " + clients + " clients");
      Alternation turns = new Alternation();
      sides.forEach(
          (side, search) -> {
            AtomicInteger next = new AtomicInteger();
            turns.with(side, () -> rate(search, clients, seconds, next));
          });
      turns.run(pairs).sides().forEach(side -> note(row, side, turns.median(side), "queries/s"));
      if (turns.has(THEIRS)) {
        turns
            .ratio(OURS, THEIRS)
            .judgeAtLeast(report.targets(), row + ", speed to " + THEIRS, goal);
      }
    }
  }
}
