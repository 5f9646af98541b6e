// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.fault;

import io.tapdb.harness.set.TestCluster;
import java.util.List;
import org.bson.Document;

/**
 * A network partition between one member and all members of another set.
 *
 * @param hosts the addresses of that set
 */
public record Separation(List<String> hosts) implements Fault {
  @Override
  public boolean begin(TestCluster set, int member) {
    CutOff.drop(set, member, new Document("hosts", hosts));
    return true;
  }

  @Override
  public void end(TestCluster set, int member) {
    CutOff.rejoin(set, member);
  }
}
