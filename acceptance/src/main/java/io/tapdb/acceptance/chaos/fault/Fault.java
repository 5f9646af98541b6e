// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.fault;

import io.tapdb.harness.set.TestCluster;
import java.io.IOException;

/** A fault of one member of a set. */
public interface Fault {
  /**
   * Starts the fault.
   *
   * @return whether it did; a set may refuse an operator's request
   */
  boolean begin(TestCluster set, int member) throws IOException;

  /** Ends the fault; called once if it was started. */
  void end(TestCluster set, int member) throws IOException;

  /** Its name in the statistics. */
  default String kind() {
    return getClass().getSimpleName();
  }
}
