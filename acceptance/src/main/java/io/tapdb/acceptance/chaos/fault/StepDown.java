// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.fault;

import io.tapdb.driver.TapException;
import io.tapdb.harness.set.TestCluster;
import org.bson.Document;

/**
 * A request to the primary to step down, which it refuses if no other member can take over.
 *
 * @param seconds time during which it may not be elected again
 */
public record StepDown(int seconds) implements Fault {
  @Override
  public boolean begin(TestCluster set, int member) {
    Document command =
        new Document("replSetStepDown", seconds).append("secondaryCatchUpPeriodSecs", seconds - 1);
    try {
      set.admin(member, command);
      return true;
    } catch (TapException refusedOrUnknown) {
      return false;
    }
  }

  @Override
  public void end(TestCluster set, int member) {
    // the time expires by itself
  }
}
