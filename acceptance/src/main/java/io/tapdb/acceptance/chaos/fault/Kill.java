// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.fault;

import io.tapdb.harness.set.TestCluster;
import java.io.IOException;

/** A process killed by {@code kill -9} and restarted later. */
public record Kill() implements Fault {
  @Override
  public boolean begin(TestCluster set, int member) {
    set.process(member).kill();
    return true;
  }

  @Override
  public void end(TestCluster set, int member) throws IOException {
    set.startMember(member);
  }
}
