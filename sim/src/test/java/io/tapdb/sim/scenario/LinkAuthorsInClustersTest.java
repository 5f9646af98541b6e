// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Clusters.ORIGIN;
import static io.tapdb.sim.scenario.Clusters.REPLICAS;
import static io.tapdb.sim.scenario.Clusters.list;
import static io.tapdb.sim.scenario.Clusters.role;
import static io.tapdb.sim.scenario.Clusters.turn;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.replica.auth.account.UserDirectory;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.port.Connection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: neither a takeover nor turning round frees a link from the privileges of an author. */
class LinkAuthorsInClustersTest {
  private static final String MIRROR = "{create: 'm', mirror: 'pay'}";
  private static final String TAKE_OVER = "{setClusterReplication: 1, enabled: false}";

  private final TestWorld world = new TestWorld();
  private final TestSet a = TestSet.secured(world, "a", 1).atLevelZero().initiate();
  private final TestSet b = TestSet.secured(world, "b", 3).atLevelZero().initiate();

  @BeforeEach
  void offer() {
    a.setParameter(REPLICAS, "1");
    insert(a);
    turn(a, "shop", true);
  }

  @AfterEach
  void stop() {
    a.close();
    b.close();
  }

  private void follow(TestSet replica, TestSet origin) {
    replica.setParameter(ORIGIN, "'" + origin.uri() + "'");
    world.advance(10_000);
    assertThat(role(replica, "shop")).isEqualTo("followed");
  }

  private void define(TestSet set, String user, String json) {
    set.ok(
        "shop",
        "{createUser: '%s', pwd: 'pw', mechanisms: ['SCRAM-SHA-256'], roles: ['dbOwner']}"
            .formatted(user));
    UserDirectory users = set.primary().node().access().directory().current();
    Connection client = new Connection(9, "127.0.0.1:9");
    client.identity(users.account(new QualifiedName(user, "shop")).identity());
    Pending pending = set.primary().begin(client, "shop", json);
    world.advance(4000);
    assertThat(pending.reply().has("code")).as("%s", pending.reply()).isFalse();
  }

  private int insert(TestSet set) {
    set.ok("shop", "{insert: 'pay', documents: [{}]}");
    world.advance(4000);
    return set.ok("shop", "{count: 'm'}").get("n").int32();
  }

  private static Doc link(TestSet set) {
    return list(set.ok("admin", "{replicationReport: 'shop.m'}"), "links").getFirst();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("full")
  void aLinkWaitsAfterATakeoverAndKeepsItsAuthorAtHome(boolean isDefinedFirst) {
    if (!isDefinedFirst) {
      follow(b, a);
    }
    define(a, "u", MIRROR);
    follow(b, a);
    a.ok("shop", "{revokeRolesFromUser: 'u', roles: ['dbOwner']}");

    b.ok("admin", TAKE_OVER);
    assertThat(insert(b)).isOne();
    assertThat(link(b).get("warning").string()).contains("waits for an author", "collMod");

    b.setParameter(REPLICAS, "1");
    turn(b, "shop", true);
    follow(a, b);
    define(b, "v", "{collMod: 'm', mirror: 'pay'}");
    assertThat(insert(b)).isEqualTo(3);

    a.ok("admin", TAKE_OVER);
    assertThat(insert(a)).isEqualTo(3);
    assertThat(link(a).get("error").string()).contains("u@shop, lacks");
  }

  @Test
  void aLinkWithoutAnAuthorRunsAfterATakeover() {
    a.ok("shop", MIRROR);
    follow(b, a);

    b.ok("admin", TAKE_OVER);

    assertThat(insert(b)).isEqualTo(2);
    assertThat(b.primary().markedLevel()).isEqualTo(FeatureLevel.LINKS);
  }

  @Test
  void aReplicaAlsoRaisesItsLevelForTheOptionsOfAnIndex() {
    follow(b, a);
    a.ok(
        "shop",
        "{createIndexes: 'pay', indexes: [{key: {n: 1}, storageEngine: {wiredTiger: {}}}]}");
    world.advance(10_000);
    assertThat(b.ok("shop", "{listIndexes: 'pay'}").toString()).contains("wiredTiger");
    assertThat(b.primary().markedLevel()).isEqualTo(FeatureLevel.CARRIED_OPTIONS);
  }

  @Test
  void aReplicaFollowsDuringItsUpgradeAndThenLearnsOfTheAuthors() {
    TestMember old = b.member(b.primary() == b.member(0) ? 1 : 0);
    old.restartKnowing(FeatureLevel.LINKS);
    world.advance(5000);
    define(a, "u", MIRROR);
    follow(b, a);
    assertThat(old.documents("shop", "m")).hasSize(1);
    assertThat(b.primary().markedLevel()).isEqualTo(FeatureLevel.LINKS);

    old.restartKnowing(FeatureLevel.AUTHORS);
    world.advance(10_000);
    b.ok("admin", TAKE_OVER);

    assertThat(insert(b)).isOne();
  }
}
