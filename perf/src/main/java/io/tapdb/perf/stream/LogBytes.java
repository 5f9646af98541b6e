// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.stream;

import io.tapdb.harness.set.TestCluster;
import java.util.List;
import org.bson.Document;

/**
 * What updates take in the oplog of the primary, and what secondaries fetch of it.
 *
 * @param oplog bytes for an update
 * @param fetched bytes for an update, of all secondaries
 */
record LogBytes(double oplog, double fetched) {
  private static final int UPDATES = 1000;

  /** Measures some updates. */
  static LogBytes ofUpdates(TestCluster set, DocumentUpdates updates) {
    LogBytes before = now(set);
    for (int i = 0; i < UPDATES; i++) {
      updates.update();
    }
    LogBytes after = now(set);
    return new LogBytes(
        (after.oplog - before.oplog) / UPDATES, (after.fetched - before.fetched) / UPDATES);
  }

  private static LogBytes now(TestCluster set) {
    set.awaitEqual();
    int primary = set.primary();
    double fetched = 0;
    for (int i = 0; i < set.size(); i++) {
      if (i != primary) {
        fetched += number(set, i, "metrics", "repl", "network", "bytes");
      }
    }
    return new LogBytes(number(set, primary, "oplog", "usedBytes"), fetched);
  }

  private static double number(TestCluster set, int member, String... path) {
    return set.admin(member, new Document("serverStatus", 1).append("oplog", 1))
        .getEmbedded(List.of(path), Number.class)
        .doubleValue();
  }
}
