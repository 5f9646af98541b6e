// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapDatabase;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.load.ClosedLoop;
import io.tapdb.harness.set.TestCluster;
import org.bson.Document;

/** Inserts at full speed into a collection with a mirror in its set, or into one without. */
final class MirroredInserts {
  private static final int IN_FLIGHT = 64;
  private static final String LINK = "test.mirror";

  final TapCollection<Document> origin;
  final TapCollection<Document> mirror;

  private final TapDatabase admin;
  private final InsertLoad plain;
  private final InsertLoad mirrored;

  /** Creates the collections. */
  MirroredInserts(TapClient client) {
    TapDatabase test = client.database("test");
    test.createCollection("origin");
    test.createCollection("mirror", new Document("mirror", "origin"));
    this.origin = test.collection("origin");
    this.mirror = test.collection("mirror");
    this.admin = client.database("admin");
    this.plain = new InsertLoad(client, TapWriteConcern.MAJORITY, "plain");
    this.mirrored = new InsertLoad(client, TapWriteConcern.MAJORITY, "origin");
  }

  /** Inserts per second while the link is stopped, since it would read these entries too. */
  double rateWithout(double seconds) throws InterruptedException {
    var unused = admin.runCommand(new Document("stopReplication", LINK));
    double rate = rate(plain, seconds);
    unused = admin.runCommand(new Document("startReplication", LINK));
    mirrored.insert().join();
    awaitMirror();
    return rate;
  }

  /** Inserts per second; the time includes what the mirror needs to catch up. */
  double rateWith(double seconds) throws InterruptedException {
    return rate(mirrored, seconds);
  }

  private double rate(InsertLoad load, double seconds) throws InterruptedException {
    long begun = System.nanoTime();
    long inserts =
        new ClosedLoop(IN_FLIGHT, new ClosedLoop.Seconds(0), new ClosedLoop.Seconds(seconds))
            .run("inserts", load::insert)
            .operations();
    awaitMirror();
    return inserts * 1e9 / (System.nanoTime() - begun);
  }

  private void awaitMirror() {
    long inserted = origin.estimatedDocumentCount();
    TestCluster.await("the mirror", () -> mirror.estimatedDocumentCount() == inserted);
  }
}
