// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import io.tapdb.document.bson.DocWriter;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Number and duration of the operations on one collection. Thread-safe. */
public final class CollectionUsage {
  private static final long NANOS_PER_MICRO = 1000;

  /** The kinds of operations that {@code top} reports separately. */
  private enum Request {
    QUERIES("queries"),
    GETMORE("getmore"),
    INSERT("insert"),
    UPDATE("update"),
    REMOVE("remove"),
    COMMANDS("commands");

    private final String shown;

    Request(String shown) {
      this.shown = shown;
    }

    static Request of(String command) {
      return switch (command) {
        case "find" -> QUERIES;
        case "getMore" -> GETMORE;
        case "insert" -> INSERT;
        case "update" -> UPDATE;
        case "delete" -> REMOVE;
        default -> COMMANDS;
      };
    }
  }

  private record Usage(AtomicLong count, AtomicLong nanos) {}

  private final Histogram reads = new Histogram();
  private final Histogram writes = new Histogram();
  private final Histogram commands = new Histogram();
  private final Map<Request, Usage> requests = new EnumMap<>(Request.class);

  /** Creates empty counters. */
  CollectionUsage() {
    for (Request each : Request.values()) {
      requests.put(each, new Usage(new AtomicLong(), new AtomicLong()));
    }
  }

  void add(String command, boolean writing, long took) {
    Histogram histogram =
        switch (OperationKind.of(command, writing)) {
          case READ -> reads;
          case WRITE -> writes;
          case COMMAND -> commands;
        };
    histogram.add(took);
    Usage usage = requests.get(Request.of(command));
    usage.count().incrementAndGet();
    usage.nanos().addAndGet(took);
  }

  /**
   * Writes {@code latencyStats} of {@code $collStats}.
   *
   * @param histograms whether to include the histograms
   */
  public void writeLatencies(boolean histograms, DocWriter into) {
    reads.write("reads", histograms, into);
    writes.write("writes", histograms, into);
    commands.write("commands", histograms, into);
    // empty in MongoDB too: the statements of a transaction count as reads and writes
    new Histogram().write("transactions", histograms, into);
  }

  /** Writes a row of {@code top}, in microseconds. */
  public void writeRow(DocWriter into) {
    usage(
        "total",
        reads.micros() + writes.micros() + commands.micros(),
        reads.count() + writes.count() + commands.count(),
        into);
    usage("readLock", reads.micros(), reads.count(), into);
    usage("writeLock", writes.micros(), writes.count(), into);
    requests.forEach(
        (request, usage) ->
            usage(request.shown, usage.nanos().get() / NANOS_PER_MICRO, usage.count().get(), into));
  }

  private static void usage(String name, long micros, long count, DocWriter into) {
    into.open(name).putCount("time", micros).putCount("count", count).close();
  }
}
