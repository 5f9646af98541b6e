// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.perf.load.ClosedLoop;
import io.tapdb.perf.load.ThreadLoop;
import java.util.stream.IntStream;
import org.bson.Document;
import org.slf4j.LoggerFactory;

/** Turns of inserts of 1 KiB with {@code w: majority} into a set, through either driver. */
public final class MajorityInserts implements AutoCloseable {
  private static final String COLLECTION = "inserts";

  private final TestCluster set;
  private final TapClient client;
  private final InsertLoad load;
  private MongoClient official;

  /** Connects to the set once all its members are up. */
  public MajorityInserts(TestCluster set) {
    set.awaitHealthy();
    this.set = set;
    this.client = set.connect("");
    this.load = new InsertLoad(client, TapWriteConcern.MAJORITY, COLLECTION);
  }

  /** Inserts per second through TapDB's driver. */
  public double rate(int inFlight, double seconds) throws InterruptedException {
    return ClosedLoop.of(inFlight, seconds).run(COLLECTION, load::insert).perSecond();
  }

  /** Inserts per second through the official MongoDB driver. */
  double officialRate(int threads, double seconds) throws InterruptedException {
    MongoCollection<Document> into = official().getDatabase("test").getCollection(COLLECTION);
    return new ThreadLoop(threads, Thread.ofPlatform().daemon().factory())
        .during(COLLECTION, new ClosedLoop.Seconds(seconds), () -> into.insertOne(load.next()))
        .perSecond();
  }

  private MongoClient official() {
    if (official == null) {
      if (LoggerFactory.getLogger("org.mongodb.driver.protocol.command").isDebugEnabled()) {
        throw new IllegalStateException("the MongoDB driver logs every command, which is slow");
      }
      official = MongoClients.create(set.uri("&w=majority").replace("tapdb://", "mongodb://"));
    }
    return official;
  }

  /** The CPU time that all members together have used so far. */
  double membersMicros() {
    return IntStream.range(0, set.size())
        .mapToDouble(member -> set.process(member).cpuTime().toNanos() / 1e3)
        .sum();
  }

  @Override
  public void close() {
    client.close();
    if (official != null) {
      official.close();
    }
  }
}
