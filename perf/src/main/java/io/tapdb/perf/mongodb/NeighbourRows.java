// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.MongoCollection;
import io.tapdb.harness.load.ThreadLoop;
import io.tapdb.perf.load.MachineTime;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.bson.RawBsonDocument;

/**
 * One node whose application sends 400 short requests a second, while a {@link Neighbour} sends
 * heavy work on other collections. A row has the time of one round of that work, and the p99 of the
 * application. Only the application is warmed up, since heavy work is rare in production.
 */
final class NeighbourRows {
  private static final int PER_SECOND = 400;
  private static final int WARM_UP_THREADS = 4;
  private static final double LEAD_SECONDS = 0.5;

  private final Settings settings;
  private final int users;
  private final Table orders;
  private final Table archive;
  private final Set<Side> warm = new HashSet<>();

  private NeighbourRows(Settings settings) {
    this.settings = settings;
    users = settings.scaled(1000);
    orders = Shop.orders(settings.scaled(20_000), users);
    archive = Rounds.orders(settings);
  }

  static Group group(Settings settings) {
    NeighbourRows rows = new NeighbourRows(settings);
    Group group = new Group("neighbours", 1, settings).withMeanP99Goal(0.5);
    group.task("p99 beside nobody", rows::alone).needing(rows.orders);
    for (HeavyWork work : HeavyWork.values()) {
      group
          .task(work.title, (side, seconds) -> rows.beside(work, side, seconds))
          .needing(rows.orders)
          .withP99Goal();
    }
    return group;
  }

  private Sample alone(Side side, double seconds) throws IOException, InterruptedException {
    warmUp(side);
    MachineTime before = MachineTime.now();
    Latencies latencies = new Latencies();
    try (OpenLoop application = startApplication(side, latencies, seconds)) {
      application.during(() -> Traffic.pause(seconds));
    }
    return new Sample(
        latencies.p99Seconds(), Double.NaN, Double.NaN, latencies.summary() + stolenSince(before));
  }

  private Sample beside(HeavyWork work, Side side, double seconds)
      throws IOException, InterruptedException {
    warmUp(side);
    Neighbour neighbour = side.neighbour(settings);
    if (work.needsOrders) {
      side.provide(archive);
    }
    Latencies latencies = new Latencies();
    MachineTime before = MachineTime.now();
    double spent = 0;
    double cpuSeconds = 0;
    long pausedMillis = 0;
    int rounds = 0;
    try (OpenLoop application = startApplication(side, latencies, seconds)) {
      do {
        neighbour.prepare(work);
        long pausedBefore = OwnJvm.pausedMillis();
        Sample round = Meter.time(side, () -> application.during(neighbour::run));
        pausedMillis += OwnJvm.pausedMillis() - pausedBefore;
        neighbour.cleanUp();
        spent += round.cost();
        cpuSeconds += round.cpuSeconds();
        rounds++;
      } while (spent < seconds);
    }
    side.servers().settle();
    String note = rounds + " rounds, " + latencies.summary() + "; client paused " + pausedMillis;
    return new Sample(
        spent / rounds, cpuSeconds / rounds, latencies.p99Seconds(), note + stolenSince(before));
  }

  private static String stolenSince(MachineTime before) throws IOException {
    return "; steal " + Math.round(100 * MachineTime.now().stolenShareSince(before)) + " %";
  }

  private void warmUp(Side side) throws IOException, InterruptedException {
    if (warm.add(side)) {
      OwnJvm.stopOptimising();
      List<OpenLoop.Request> requests = requests(side);
      ThreadLoop.Operation all = () -> requests.forEach(request -> request.send().run());
      double seconds = settings.warmUp(side, settings.steady(), true);
      // opens the connections that a stall needs
      Meter.repeat(side, OpenLoop.THREADS, seconds * 0.2, all);
      Meter.repeat(side, WARM_UP_THREADS, seconds * 0.8, all);
      side.servers().settle();
    }
  }

  private OpenLoop startApplication(Side side, Latencies latencies, double seconds) {
    // what loading has left would lengthen the pauses of this process
    System.gc();
    OpenLoop application = new OpenLoop(PER_SECOND, requests(side), latencies);
    Traffic.pause(Math.min(seconds, LEAD_SECONDS));
    return application;
  }

  private List<OpenLoop.Request> requests(Side side) {
    return List.of(
        request("by id", side, Query.one(orders::any)::run),
        request("newest ten", side, OrderRows.newest(users)::run),
        request("$inc", side, SharedRows.counting(orders)));
  }

  private OpenLoop.Request request(String kind, Side side, Operation operation) {
    MongoCollection<RawBsonDocument> collection = side.collection(orders);
    return new OpenLoop.Request(kind, () -> operation.run(collection, ThreadLocalRandom.current()));
  }
}
