// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.links.feed.FarOrigin;
import io.tapdb.links.report.LinkHealth;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.peer.Line;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Links and clones whose origin is at the end of a long or narrow line. */
class FarLinksTest {
  private static final String MIRROR = "{create: 'TO', mirror: 'tapdb://far:1/test.c'}";

  private final TestNode origin = TestNode.start();
  private final FarOrigin far = new FarOrigin(origin);
  private final LinkedNode db = new LinkedNode(TestNode.with().otherSets(route -> far).start());

  @AfterEach
  void stop() {
    db.close();
    origin.close();
  }

  private void roundTrips(int count) {
    for (int i = 0; i < count; i++) {
      far.deliver();
      db.pass(80);
    }
  }

  private void createMirror() {
    var created = db.node.begin("test", MIRROR);
    db.pass(10);
    roundTrips(1);
    assertThat(created.reply().has("errmsg")).isFalse();
  }

  private String health() {
    List<Finding> found = new ArrayList<>();
    db.node.node().links().statuses().forEach(link -> LinkHealth.check(link, found));
    return found.toString();
  }

  @Test
  void aMirrorGetsManyRoundsInARoundTrip() {
    origin.fill("c", 1, 20_000, "");
    createMirror();
    roundTrips(7);
    assertThat(db.link("TO", "documents")).isEqualTo("20000");
    origin.fill("c", 20_001, 40_000, "");
    roundTrips(6);
    assertThat(db.link("TO", "documents")).isEqualTo("40000");
    assertThat(db.link("TO", "line.busyPercent")).isEqualTo("90");
  }

  @Test
  void aFullLineIsNamedAsTheCauseOfALag() {
    origin.fill("c", 1, 1, "");
    createMirror();
    roundTrips(3);
    assertThat(health()).doesNotContain("linkBehind", "linkWaits");

    db.pass(15_000);
    assertThat(db.link("TO", "error")).isEmpty();
    assertThat(health())
        .contains("linkBehind", "line from its origin is full", "200.0 Mbit/s", "80 ms")
        .doesNotContain("linkWaits");

    far.line = new Line(80_000_000, 0, 0, 7, 8, 9);
    assertThat(health()).contains("linkWaits").doesNotContain("linkBehind");
  }

  @Test
  void aCloneWaitsForARoundThatIsStillArriving() {
    origin.fill("c", 1, 20_000, "");
    var clone =
        db.node.begin("admin", "{cloneCollection: 'test.TO', from: 'tapdb://far:1/test.c'}");
    db.pass(200_000);
    assertThat(clone.isDone()).isFalse();
    roundTrips(7);
    assertThat(clone.reply().has("errmsg")).isFalse();
    assertThat(db.documents("TO")).hasSize(20_000);
  }
}
