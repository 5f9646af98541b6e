// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.fault;

import io.tapdb.driver.TapNetworkException;
import io.tapdb.driver.TapTimeoutException;
import io.tapdb.harness.set.TestCluster;
import java.time.Duration;
import org.bson.Document;

/** Commands that switch a fault on or off. */
final class Control {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private Control() {}

  /** Repeats the command until the member answers, which takes long on a busy machine. */
  static void send(TestCluster set, int member, Document command) {
    TestCluster.await(
        "m" + member + " to answer " + command.toJson(),
        TIMEOUT,
        () -> {
          try {
            set.admin(member, command);
            return true;
          } catch (TapNetworkException | TapTimeoutException silent) {
            return false;
          }
        });
  }
}
