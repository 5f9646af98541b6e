// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.MongoException;
import com.mongodb.client.MongoCollection;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.bson.RawBsonDocument;

/** How long a client cannot write after the primary has failed, right after other writes. */
final class FailureRows {
  /** Without a timeout, a write to a frozen primary would never end. */
  private static final long ATTEMPT_MILLIS = 500;

  private static final Duration LONGEST = Duration.ofMinutes(10);
  private static final Measure WRITES = Measure.repeating(Documents.INSERTS, 1, Documents.INSERT);

  private FailureRows() {}

  static Group group(Settings settings) {
    Group group = new Group("failover", 3, settings);
    group
        .task("SIGKILL of the primary, until a write", FailureRows::kill)
        .needing(Documents.INSERTS);
    group
        .task("SIGSTOP of the primary, until a write", FailureRows::freeze)
        .needing(Documents.INSERTS);
    return group;
  }

  /** Kills a lone node after these writes, and starts it again. */
  static Measure restart(Measure writes) {
    return (side, seconds) -> {
      writes.turn(side, seconds);
      side.servers().process(0).kill();
      return untilWrite(side, () -> side.servers().restart(0));
    };
  }

  private static Sample kill(Side side, double seconds) throws IOException, InterruptedException {
    WRITES.turn(side, seconds);
    ServerSet servers = side.servers();
    int primary = servers.primary();
    Sample pause = untilWrite(side, servers.process(primary)::kill);
    servers.restart(primary);
    servers.awaitHealthy();
    return pause;
  }

  private static Sample freeze(Side side, double seconds) throws IOException, InterruptedException {
    WRITES.turn(side, seconds);
    ServerSet servers = side.servers();
    ChildProcess primary = servers.process(servers.primary());
    Sample pause = untilWrite(side, () -> primary.freeze(true));
    primary.freeze(false);
    servers.awaitHealthy();
    return pause;
  }

  private static Sample untilWrite(Side side, Meter.Task first) throws IOException {
    MongoCollection<RawBsonDocument> collection =
        side.collection(Documents.INSERTS).withTimeout(ATTEMPT_MILLIS, TimeUnit.MILLISECONDS);
    return Meter.time(
        side,
        () -> {
          first.run();
          TestCluster.await("a write to " + side.name(), LONGEST, () -> isWritten(collection));
        });
  }

  private static boolean isWritten(MongoCollection<RawBsonDocument> collection) {
    try {
      Documents.INSERT.run(collection, ThreadLocalRandom.current());
      return true;
    } catch (MongoException refused) {
      return false;
    }
  }
}
