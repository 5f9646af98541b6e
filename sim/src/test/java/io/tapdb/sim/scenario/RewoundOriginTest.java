// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Clusters.count;
import static io.tapdb.sim.scenario.Clusters.fill;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Links from a set that goes back to an earlier state, and gives its record ids a second time. */
class RewoundOriginTest {
  private final Clusters clusters = new Clusters(1, 1);

  @AfterEach
  void close() {
    clusters.close();
  }

  @Test
  void newDocumentsArriveWhileTheStartAndAPurgeHold() {
    TestSet origin = clusters.add(2, Map.of());
    TestSet target = clusters.origin;
    String from = "from: 'tapdb://" + origin.member(0) + "," + origin.member(1) + "/db.c'";
    fill(origin, "db.c", 1, 3);
    clusters.advance(3000);
    origin.member(1).kill();
    goOnAlone(origin, 0);
    fill(origin, "db.c", 4, 10);
    target.ok("db", "{create: 'now', sources: [{" + from + ", start: 'now'}]}");
    target.ok("db", "{create: 'all', sources: [{" + from + "}]}");
    clusters.advance(3000);
    target.ok("db", "{delete: 'all', deletes: [{q: {}, limit: 0}]}");
    target.ok("admin", "{stopReplication: 'db.now'}");
    target.ok("admin", "{stopReplication: 'db.all'}");

    origin.member(0).kill();
    origin.member(1).restart();
    goOnAlone(origin, 1);
    fill(origin, "db.c", 11, 12);
    target.ok("admin", "{startReplication: 'db.now'}");
    target.ok("admin", "{startReplication: 'db.all'}");
    clusters.advance(30_000);

    assertThat(count(target, "db", "now")).isEqualTo(2);
    assertThat(count(target, "db", "all")).isEqualTo(2);
  }

  private void goOnAlone(TestSet set, int member) {
    clusters.advance(3000);
    String members = "[{_id: " + member + ", host: '" + set.member(member) + "'}]";
    String config = "{_id: '" + set.name() + "', version: 9, members: " + members + "}";
    set.member(member).ok("admin", "{replSetReconfig: " + config + ", force: true}");
  }
}
