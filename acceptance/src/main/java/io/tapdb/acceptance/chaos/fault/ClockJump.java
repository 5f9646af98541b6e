// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.fault;

import io.tapdb.harness.set.TestCluster;
import org.bson.Document;

/**
 * A clock that is wrong for a while.
 *
 * @param millis how far it is ahead, or behind if negative
 */
public record ClockJump(long millis) implements Fault {
  @Override
  public boolean begin(TestCluster set, int member) {
    offset(set, member, millis);
    return true;
  }

  @Override
  public void end(TestCluster set, int member) {
    offset(set, member, 0);
  }

  private static void offset(TestCluster set, int member, long by) {
    Control.send(set, member, new Document("setParameter", 1).append("clockOffsetMillis", by));
  }
}
