// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.undo;

import io.tapdb.driver.TapCollection;
import io.tapdb.harness.load.ThreadLoop;
import io.tapdb.perf.load.PairedRatio;
import io.tapdb.perf.load.Report;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.bson.Document;

/**
 * The same writes on a set that keeps old values and on one that does not, in turns. The members'
 * CPU time includes the flush of those writes.
 *
 * @param writes the single writes of a turn
 */
record KeepingCost(Orders with, Orders without, int writes) {
  private static final int THREADS = 32;
  private static final int BULK_FACTOR = 5;
  private static final String COLLECTION = "written";
  private static final Document CHANGE = new Document("$inc", new Document("price", 1));

  /** In this order they leave the collection empty again. */
  private enum Write {
    INSERT("insertOne", 0.97),
    UPDATE("updateOne", 0.9),
    DELETE("deleteOne", 0.9),
    INSERT_MANY("insertMany", 0.97),
    UPDATE_MANY("updateMany", 0.9),
    DELETE_MANY("deleteMany", 0.9);

    private final String title;
    private final double goal;

    Write(String title, double goal) {
      this.title = title;
      this.goal = goal;
    }
  }

  void measure(int warmUp, int pairs, Report report) throws InterruptedException {
    Map<Write, PairedRatio> speeds = new EnumMap<>(Write.class);
    for (int round = -warmUp; round < pairs; round++) {
      for (Write write : Write.values()) {
        boolean isWithFirst = round % 2 == 0;
        double first = cpuSeconds(isWithFirst ? with : without, write);
        double second = cpuSeconds(isWithFirst ? without : with, write);
        if (round >= 0) {
          speeds
              .computeIfAbsent(write, any -> new PairedRatio())
              .add(isWithFirst ? second : first, isWithFirst ? first : second);
        }
      }
    }
    speeds.forEach(
        (write, speed) -> {
          String name = write.title + " with undo, speed by CPU time";
          report.line(String.format(Locale.ROOT, "%-50s %s", name, speed));
          report.add(speed.toDocument(name));
          speed.judgeAtLeast(report.targets(), name, write.goal);
        });
  }

  private double cpuSeconds(Orders orders, Write write) throws InterruptedException {
    TapCollection<Document> all = orders.in(COLLECTION);
    double before = orders.cpuSeconds();
    switch (write) {
      case INSERT -> each(id -> all.insertOne(Orders.order(id)));
      case UPDATE -> each(id -> all.updateOne(new Document("_id", id), CHANGE));
      case DELETE -> each(id -> all.deleteOne(new Document("_id", id)));
      case INSERT_MANY -> orders.load(COLLECTION, BULK_FACTOR * writes);
      case UPDATE_MANY -> all.updateMany(new Document(), CHANGE);
      case DELETE_MANY -> all.deleteMany(new Document());
    }
    orders.flush();
    return orders.cpuSeconds() - before;
  }

  private void each(IntConsumer write) throws InterruptedException {
    AtomicInteger next = new AtomicInteger();
    var unused =
        new ThreadLoop(THREADS, Thread.ofVirtual().factory())
            .times(COLLECTION, writes, () -> write.accept(next.getAndIncrement()));
  }
}
