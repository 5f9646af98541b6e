// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.ConfigLevel;
import io.tapdb.replica.data.BsonDocuments;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.port.Connection;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.junit.jupiter.api.Test;

/** Horizons in a set that is upgraded, grows, and is read from outside. */
class HorizonsInSetTest {
  private static Doc reconfigure(TestSet set, Consumer<BsonDocument> changeOfMember) {
    Doc present = set.ok("admin", "{replSetGetConfig: 1}").get("config").doc();
    BsonDocument next = BsonDocuments.tree(present).clone();
    next.put("version", new BsonInt32(next.getInt32("version").getValue() + 1));
    next.getArray("members").forEach(member -> changeOfMember.accept(member.asDocument()));
    Doc reply = set.primary().run("admin", new BsonDocument("replSetReconfig", next).toJson());
    set.advance(5000);
    return reply;
  }

  private static void addHorizon(BsonDocument member) {
    int port = member.getInt32("_id").getValue() + 1;
    member.put("horizons", BsonDocument.parse("{outside: 'out.test:" + port + "'}"));
  }

  @Test
  void theyWaitForTheLastUpgradeAndLetAMemberGoBackOnceTheyAreGone() {
    try (TestSet set = TestSet.of(3).atLevelZero().initiate()) {
      TestMember old = set.member(set.primary() == set.member(0) ? 1 : 0);
      old.restartKnowing(ConfigLevel.HORIZONS - 1);
      set.advance(5000);
      assertThat(reconfigure(set, HorizonsInSetTest::addHorizon).get("errmsg").string())
          .contains(old.host().toString(), "feature level 6");

      old.restartKnowing(FeatureLevel.NEWEST);
      set.advance(5000);
      reconfigure(set, HorizonsInSetTest::addHorizon);
      assertThat(old.markedLevel()).isEqualTo(ConfigLevel.HORIZONS);
      Connection outside = new Connection(9, "10.1.2.3:9");
      outside.serverName("out.test");
      assertThat(old.begin(outside, "admin", "{hello: 1}").reply().get("hosts").toString())
          .isEqualTo("[\"out.test:1\", \"out.test:2\", \"out.test:3\"]");

      reconfigure(set, member -> member.remove("horizons"));
      assertThat(old.markedLevel()).isZero();
    }
  }

  @Test
  void aListedNodeWithoutAnAddressInTheHorizonSaysSo() {
    try (TestSet set = TestSet.of(1).atLevelZero().initiate()) {
      reconfigure(set, HorizonsInSetTest::addHorizon);
      TestMember second = set.add(Map.of());
      second.restartListing(
          set.members().stream()
              .map(one -> one.host().toString())
              .collect(Collectors.joining(",")));
      set.advance(10_000);

      assertThat(second.run("admin", "{replSetHealth: 1}").toString())
          .contains("the set has the horizon 'outside'");
    }
  }
}
