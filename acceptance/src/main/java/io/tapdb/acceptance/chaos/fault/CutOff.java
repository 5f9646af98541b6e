// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.fault;

import io.tapdb.harness.set.TestCluster;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;

/**
 * A network partition between one member and others; clients still reach it.
 *
 * @param others number of members that it is cut off from, in order of their numbers
 * @param outgoingOnly whether those can still reach it
 */
public record CutOff(int others, boolean outgoingOnly) implements Fault {
  @Override
  public boolean begin(TestCluster set, int member) {
    List<String> hosts = new ArrayList<>();
    for (int i = 1; i <= Math.min(others, set.size() - 1); i++) {
      hosts.add(set.host((member + i) % set.size()));
    }
    drop(set, member, new Document("hosts", hosts).append("outgoingOnly", outgoingOnly));
    return true;
  }

  static void drop(TestCluster set, int member, Document data) {
    Control.send(
        set,
        member,
        new Document("configureFailPoint", "dropConnections")
            .append("mode", "alwaysOn")
            .append("data", data));
  }

  @Override
  public void end(TestCluster set, int member) {
    rejoin(set, member);
  }

  static void rejoin(TestCluster set, int member) {
    Control.send(
        set, member, new Document("configureFailPoint", "dropConnections").append("mode", "off"));
  }

  @Override
  public String kind() {
    return outgoingOnly ? "CutOneWay" : "CutOff";
  }
}
