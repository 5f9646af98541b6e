// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.fault;

import io.tapdb.harness.set.TestCluster;
import org.bson.Document;

/**
 * A secondary that applies oplog entries slowly.
 *
 * @param opsPerSecond number of entries per second
 */
public record SlowApply(int opsPerSecond) implements Fault {
  private static final String POINT = "throttleOplogApplication";

  @Override
  public boolean begin(TestCluster set, int member) {
    Control.send(
        set,
        member,
        new Document("configureFailPoint", POINT)
            .append("mode", "alwaysOn")
            .append("data", new Document("opsPerSecond", opsPerSecond)));
    return true;
  }

  @Override
  public void end(TestCluster set, int member) {
    Control.send(set, member, new Document("configureFailPoint", POINT).append("mode", "off"));
  }
}
