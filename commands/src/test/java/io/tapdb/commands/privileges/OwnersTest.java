// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.privileges;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.Pending;
import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Goal: cursors, sessions, transactions and operations belong to the user that began them. */
class OwnersTest {
  private static final String LSID = "lsid: {id: {$uuid: '00000000-0000-4000-8000-000000000001'}}";
  private static final String[] READ_WRITE = {"find shop", "insert shop", "changeStream shop"};
  private static final String STREAM =
      "{aggregate: 'a', pipeline: [{$changeStream: {}}], cursor: {}}";

  private final TestNode node = Caller.guardedPrimary(TestNode.with());
  private final Caller ann = Caller.user(node, "ann", READ_WRITE);
  private final Caller bob = Caller.user(node, "bob", READ_WRITE);

  @BeforeEach
  void fill() {
    node.ok("shop", "{insert: 'a', documents: [{}, {}, {}, {}, {}, {}, {}, {}]}");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static String cursor(Doc reply) {
    return "{$numberLong: '" + TestNode.at(reply, "cursor.id").int64() + "'}";
  }

  private static String more(String cursor, String fields) {
    return "{getMore: " + cursor + ", collection: 'a', batchSize: 1, " + fields + "}";
  }

  @Test
  void onlyItsOwnerReadsOrClosesACursor() {
    String cursor = cursor(ann.ok("shop", "{find: 'a', batchSize: 1}"));
    String kill = "{killCursors: 'a', cursors: [" + cursor + "]}";
    assertThat(bob.refused("shop", more(cursor, "comment: 1")))
        .endsWith("did not open this cursor");
    bob.refused("shop", kill);
    Caller.user(node, "ann", READ_WRITE).ok("shop", more(cursor, "comment: 1"));
    bob.nowHas("killAnyCursor cluster");
    bob.refused("shop", more(cursor, "comment: 1"));
    bob.ok("shop", kill);
    assertThat(node.node().openCursors()).isZero();
  }

  @Test
  void aCursorNeedsThePrivilegesThatOpenedIt() {
    String cursor =
        cursor(
            ann.ok(
                "shop", "{aggregate: 'a', pipeline: [{$unionWith: 'b'}], cursor: {batchSize: 1}}"));
    ann.nowHas("find shop.a");
    assertThat(ann.refused("shop", more(cursor, "comment: 1"))).contains("find on shop.b;");
    ann.nowHas("find shop.a", "find shop.b");
    ann.ok("shop", more(cursor, "comment: 1"));
    ann.nowHas();
    ann.ok("shop", "{killCursors: 'a', cursors: [" + cursor + "]}");
  }

  @Test
  void aWaitingStreamGetsNothingAfterItsPrivilegeIsRevoked() {
    Pending waiting = ann.begin("shop", more(cursor(ann.ok("shop", STREAM)), "maxTimeMS: 60000"));
    assertThat(waiting.isDone()).isFalse();
    ann.nowHas("find shop");
    node.ok("shop", "{insert: 'a', documents: [{}]}");
    assertThat(Caller.code(waiting.reply())).isEqualTo(13);
    assertThat(node.node().openCursors()).isZero();
  }

  @Test
  void theSameIdIsAnotherSessionForAnotherUser() {
    String insert = "{insert: 'r', documents: [{}], txnNumber: {$numberLong: '1'}, " + LSID + "}";
    for (Caller each : List.of(ann, bob, ann, bob)) {
      each.ok("shop", insert);
    }
    assertThat(TestNode.show(node.ok("shop", "{count: 'r'}"), "n")).isEqualTo("2");
    assertThat(node.ok("config", "{find: 'transactions'}").toString())
        .contains(Identity.uidOf(new QualifiedName("ann", "admin")).toString());
  }

  @Test
  void onlyItsOwnerEndsATransaction() {
    String in = LSID + ", txnNumber: {$numberLong: '1'}, autocommit: false";
    ann.ok("shop", "{insert: 'a', documents: [{}], startTransaction: true, " + in + "}");
    assertThat(Caller.code(bob.run("admin", "{abortTransaction: 1, " + in + "}"))).isEqualTo(251);
    String uid = Identity.uidOf(new QualifiedName("ann", "admin")).toString();
    bob.refused(
        "admin", "{abortTransaction: 1, " + in.replace("'}},", "'}, uid: " + uid + "},") + "}");
    bob.ok("admin", "{killSessions: []}");
    ann.refused("stock", "{insert: 'a', documents: [{}], " + in + "}");
    ann.ok("admin", "{commitTransaction: 1, " + in + "}");
    assertThat(TestNode.show(node.ok("shop", "{count: 'a'}"), "n")).isEqualTo("9");
  }

  @Test
  void sessionsAreKilledByUserOrRole() {
    for (String kill :
        List.of(
            "{killAllSessions: [{user: 'ann', db: 'admin'}]}",
            "{killAllSessionsByPattern: [{users: [{user: 'ann', db: 'admin'}]}]}",
            "{killAllSessionsByPattern: [{roles: [{role: 'ann', db: 'admin'}]}]}")) {
      String anns = cursor(ann.ok("shop", "{find: 'a', batchSize: 1, " + LSID + "}"));
      String bobs = cursor(bob.ok("shop", "{find: 'a', batchSize: 1, " + LSID + "}"));
      node.ok("admin", kill);
      assertThat(Caller.code(ann.run("shop", more(anns, LSID)))).as(kill).isEqualTo(43);
      bob.ok("shop", more(bobs, LSID));
    }
    bob.ok("admin", "{killSessions: []}");
    assertThat(node.node().openCursors()).isZero();
  }

  @Test
  void usersSeeAndStopTheirOwnOperationsOnly() {
    ann.ok("shop", "{find: 'a', batchSize: 1, comment: 'idle', " + LSID + "}");
    Pending waiting = ann.begin("shop", more(cursor(ann.ok("shop", STREAM)), "maxTimeMS: 60000"));
    String stage = "{aggregate: 1, pipeline: [{$currentOp: {idleCursors: true}}], cursor: {}}";
    String sessions = "{aggregate: 1, pipeline: [{$listLocalSessions: {}}], cursor: {}}";
    assertThat(bob.batch("admin", stage)).doesNotContain("shop.a");
    assertThat(bob.ok("admin", "{currentOp: 1, $ownOps: true}").toString())
        .doesNotContain("shop.a");
    assertThat(bob.batch("admin", sessions)).isEqualTo("[]");
    String stored = "{aggregate: 'system.sessions', pipeline: [{$listSessions: {}}], cursor: {}}";
    assertThat(bob.batch("config", stored)).isEqualTo("[]");
    assertThat(ann.batch("config", stored)).contains("ann@admin");
    assertThat(ann.batch("admin", sessions)).contains("ann@admin");
    assertThat(ann.batch("admin", stage)).contains("idleCursor", "getmore");

    Doc own = Caller.user(node, "ann").ok("admin", "{currentOp: 1, $ownOps: true, op: 'getmore'}");
    assertThat(TestNode.show(own, "inprog.0.effectiveUsers"))
        .isEqualTo("[{\"user\": \"ann\", \"db\": \"admin\"}]");
    assertThat(TestNode.show(own, "inprog.0.cursor.operationUsingCursorId"))
        .isEqualTo(TestNode.show(own, "inprog.0.opid"));
    String kill = "{killOp: 1, op: " + TestNode.show(own, "inprog.0.opid") + "}";
    bob.refused("admin", kill);
    assertThat(waiting.isDone()).isFalse();
    ann.ok("admin", kill);
    assertThat(Caller.code(waiting.reply())).isEqualTo(11601);
  }

  @Test
  void sizesAreShownOnlyOfCollectionsThatTheUserMayInspect() {
    node.ok("shop", "{insert: 'secret', documents: [{}]}");
    Caller cy = Caller.user(node, "cy", "listDatabases cluster", "collStats shop.a");

    Doc sizes = cy.ok("admin", "{collectionSizes: 1}");
    assertThat(sizes.toString()).contains("shop.a").doesNotContain("secret", "admin");
    assertThat(TestNode.show(sizes, "databases.0.count")).isEqualTo("8");
  }

  @Test
  void theProfileNamesTheUser() {
    node.ok("shop", "{profile: 2}");
    ann.ok("shop", "{count: 'a'}");
    Doc found = node.ok("shop", "{find: 'system.profile', filter: {user: 'ann@admin'}}");
    assertThat(TestNode.show(found, "cursor.firstBatch.0.allUsers.0.user")).isEqualTo("\"ann\"");
  }
}
