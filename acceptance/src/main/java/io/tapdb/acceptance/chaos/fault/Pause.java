// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.fault;

import io.tapdb.harness.set.TestCluster;
import java.io.IOException;

/**
 * A process frozen by SIGSTOP and resumed by SIGCONT.
 *
 * @param isLong whether the others may consider it dead meanwhile
 */
public record Pause(boolean isLong) implements Fault {
  @Override
  public boolean begin(TestCluster set, int member) throws IOException {
    set.freeze(member, true);
    return true;
  }

  @Override
  public void end(TestCluster set, int member) throws IOException {
    set.freeze(member, false);
  }

  @Override
  public String kind() {
    return isLong ? "Freeze" : "Pause";
  }
}
