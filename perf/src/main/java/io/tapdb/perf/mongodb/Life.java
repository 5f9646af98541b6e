// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.harness.product.ServerSet;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.HdrHistogram.Histogram;
import org.bson.Document;

/**
 * One life of a set of three under an {@link Application}: steady work, rest, a step-down, a kill
 * and a rolling restart. Each change of the primary goes to a process that has never been one.
 */
final class Life {
  /** What a life measures. */
  enum Figure {
    P99,
    P999,
    IDLE,
    BEFORE,
    AFTER_STEP_DOWN,
    AFTER_KILL,
    LONGEST_IN_RESTART
  }

  private static final int THREADS = 8;
  private static final int STEADY_PER_SECOND = 400;
  private static final int STEADY_SPANS = 4;

  /** Keeps the first primary from standing after the kill. */
  private static final int STEP_DOWN_SECONDS = 600;

  private final Map<Figure, Sample> samples = new EnumMap<>(Figure.class);
  private final Side side;
  private final ServerSet servers;
  private final Runnable requests;
  private final double span;

  private Life(Side side, Runnable requests, double span) {
    this.side = side;
    this.servers = side.servers();
    this.requests = requests;
    this.span = span;
  }

  /** Starts new servers, takes all samples, and ends the servers. */
  static Map<Figure, Sample> of(Side side, Settings settings) throws IOException {
    try (side) {
      Application application = new Application(settings);
      application.install(side);
      Life life = new Life(side, application.requests(side), settings.young().seconds());
      life.warmUp(settings.lifeWarmUp());
      life.workSteadily();
      life.rest();
      life.changePrimaries();
      life.restartAll();
      return life.samples;
    }
  }

  private void warmUp(double seconds) throws IOException {
    try (Traffic traffic = Traffic.unpaced(THREADS, requests)) {
      var unused = traffic.during(() -> Traffic.pause(seconds));
    }
  }

  private void workSteadily() throws IOException {
    try (Traffic traffic = Traffic.paced(STEADY_PER_SECOND, requests)) {
      // the driver opens connections for the further threads
      Traffic.pause(span / 5);
      Histogram latencies = traffic.during(() -> Traffic.pause(STEADY_SPANS * span));
      samples.put(Figure.P99, seconds(latencies.getValueAtPercentile(99) / 1e9));
      samples.put(Figure.P999, seconds(latencies.getValueAtPercentile(99.9) / 1e9));
    }
  }

  private void rest() throws IOException {
    servers.settle();
    Traffic.pause(span / 5);
    Sample rest = Meter.time(side, () -> Traffic.pause(2 * span));
    samples.put(Figure.IDLE, seconds(rest.cpuSeconds() / rest.cost() / servers.size()));
  }

  private void changePrimaries() throws IOException {
    int first = servers.primary();
    int second;
    try (Traffic traffic = Traffic.unpaced(THREADS, requests)) {
      Traffic.pause(span / 5);
      samples.put(Figure.BEFORE, rate(traffic));
      Document stepDown = new Document("replSetStepDown", STEP_DOWN_SECONDS);
      servers.direct(first).getDatabase("admin").runCommand(stepDown);
      awaitWrite();
      samples.put(Figure.AFTER_STEP_DOWN, rate(traffic));
      second = servers.primary();
      servers.process(second).kill();
      awaitWrite();
      samples.put(Figure.AFTER_KILL, rate(traffic));
    }
    servers.restart(second);
    servers.awaitHealthy();
    side.catchUp();
  }

  /** Stops and starts the secondaries and then the primary, each when the set is healthy again. */
  private void restartAll() throws IOException {
    int primary = servers.primary();
    try (Traffic traffic = Traffic.paced(STEADY_PER_SECOND, requests)) {
      Histogram latencies =
          traffic.during(
              () -> {
                for (int i = 1; i <= servers.size(); i++) {
                  int member = (primary + i) % servers.size();
                  servers.process(member).stop();
                  servers.restart(member);
                  servers.awaitHealthy();
                }
                Traffic.pause(span);
              });
      samples.put(Figure.LONGEST_IN_RESTART, seconds(latencies.getMaxValue() / 1e9));
    }
  }

  /** The pause until then belongs to the rows of {@link FailureRows}. */
  private void awaitWrite() {
    Traffic.insist(
        () ->
            Documents.INSERT.run(side.collection(Documents.INSERTS), ThreadLocalRandom.current()));
  }

  private Sample rate(Traffic traffic) throws IOException {
    Histogram latencies = traffic.during(() -> Traffic.pause(span));
    return new Sample(
        span / Math.max(1, latencies.getTotalCount()),
        Double.NaN,
        latencies.getValueAtPercentile(99) / 1e9);
  }

  private static Sample seconds(double seconds) {
    return new Sample(seconds, Double.NaN, Double.NaN);
  }
}
