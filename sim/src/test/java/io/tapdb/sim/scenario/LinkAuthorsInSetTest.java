// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.replica.auth.account.UserDirectory;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.port.Connection;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Goal: the author of a link holds on every member, through upgrades, failovers and rollbacks. */
class LinkAuthorsInSetTest {
  private static final String MIRROR = "{create: 'm', mirror: 'hr.pay'}";
  private static final String ADOPT = "{collMod: 'm', mirror: 'hr.pay', writeConcern: {w: 1}}";

  private final TestSet set = TestSet.secured(3).atLevelZero().initiate();

  @BeforeEach
  void createUsers() {
    for (String user : List.of("u", "v")) {
      set.ok(
          "shop",
          "{createUser: '"
              + user
              + "', pwd: 'pw', mechanisms: ['SCRAM-SHA-256'], roles: ['dbOwner',"
              + " {role: 'read', db: 'hr'}, {role: 'readWrite', db: 'local'}]}");
    }
    insert();
  }

  @AfterEach
  void stop() {
    set.close();
  }

  private Doc as(String user, TestMember member, String database, String json) {
    UserDirectory users = member.node().access().directory().current();
    Connection client = new Connection(9, "127.0.0.1:9");
    client.identity(users.account(new QualifiedName(user, "shop")).identity());
    Pending pending = member.begin(client, database, json);
    set.until(pending::isDone, 60_000);
    assertThat(pending.reply().has("code")).as("%s", pending.reply()).isFalse();
    return pending.reply();
  }

  private void insert() {
    set.ok("hr", "{insert: 'pay', documents: [{}]}");
    set.advance(3000);
  }

  private void revokeAndInsert() {
    set.ok("shop", "{revokeRolesFromUser: 'u', roles: [{role: 'read', db: 'hr'}]}");
    insert();
  }

  private static String author(TestMember member) {
    Doc report = member.ok("admin", "{replicationReport: 'shop.m', self: true}");
    return report.get("links").doc().get("0").doc().get("author").toString();
  }

  private TestMember secondary() {
    return set.member(set.primary() == set.member(0) ? 1 : 0);
  }

  @Test
  void duringAnUpgradeALinkIsDefinedWithoutAnAuthor() {
    TestMember old = secondary();
    old.restartKnowing(FeatureLevel.LINKS);
    set.advance(5000);

    Doc reply = as("u", set.primary(), "shop", MIRROR);
    insert();

    assertThat(reply.get("warnings").toString()).contains("no author", old.host().toString());
    assertThat(old.documents("shop", "m")).hasSize(2);
    assertThat(author(set.primary())).isEqualTo("null");
    assertThat(set.primary().markedLevel()).isEqualTo(FeatureLevel.LINKS);

    old.restartKnowing(FeatureLevel.AUTHORS);
    set.advance(5000);
    assertThat(as("u", set.primary(), "shop", ADOPT).has("warnings")).isFalse();
    revokeAndInsert();

    assertThat(old.documents("shop", "m")).hasSize(2);
    assertThat(old.markedLevel()).isEqualTo(FeatureLevel.AUTHORS);
  }

  @Test
  void theNextPrimaryChecksTheAuthorThatWasCommitted() {
    TestMember former = set.primary();
    as("u", former, "shop", MIRROR);
    insert();
    set.isolate(former, true);
    as("v", former, "shop", ADOPT);
    assertThat(author(former)).contains("v@shop");
    set.until(() -> !former.isWritable() && set.writable().isPresent(), 60_000);
    insert();

    revokeAndInsert();
    set.isolate(former, false);
    set.advance(20_000);

    for (TestMember each : set.members()) {
      assertThat(each.documents("shop", "m")).hasSize(3);
      assertThat(author(each)).contains("u@shop");
    }
  }

  @Test
  void aSecondaryChecksTheAuthorOfItsOwnLink() {
    set.ok("shop", "{create: 'raises', storage: 'memory'}");
    set.advance(3000);
    TestMember secondary = secondary();
    as("u", secondary, "local", MIRROR);
    insert();

    revokeAndInsert();

    assertThat(secondary.documents("local", "m")).hasSize(2);
    assertThat(secondary.markedLevel()).isEqualTo(FeatureLevel.LINKS);
  }
}
