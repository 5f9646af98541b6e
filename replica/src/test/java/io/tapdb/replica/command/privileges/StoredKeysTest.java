// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.privileges;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.TestNode;
import io.tapdb.replica.auth.account.User;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Goal: the keys of users show only to those who may read the users. */
class StoredKeysTest {
  private final TestNode node = Caller.guardedPrimary(TestNode.with().audit("{}"));
  private final Caller monitor = Caller.user(node, "mon", "find local");
  private final Caller backup = Caller.user(node, "bak", "find local", "find admin.system.users");

  @AfterEach
  void stop() {
    node.close();
  }

  private void changeUsers() {
    node.ok("admin", "{createRole: 'r', roles: [], privileges: []}");
    node.ok("admin", "{createUser: 'u', pwd: 'first', roles: ['r']}");
    node.ok("admin", "{updateUser: 'u', pwd: 'second'}");
    node.ok("admin", "{dropRole: 'r'}");
    node.ok("admin", "{insert: 'tempusers', documents: [{credentials: {storedKey: 'restored'}}]}");
    node.ok(
        "admin",
        "{update: 'system.users', updates: [{q: {}, u: {$set: {'credentials.SCRAM-SHA-1.iterationCount': 6000}}}]}");
    node.engine()
        .system()
        .edit(
            Operation.UNSTOPPABLE,
            false,
            edit -> edit.rebuild(User.STORED),
            new WriteListener<>() {
              @Override
              public void committed(List<String> lost, OpTime at) {
                assertThat(lost).isEmpty();
              }

              @Override
              public void failed(RuntimeException failure) {
                throw failure;
              }
            });
  }

  @Test
  void theOplogHidesThemFromDocumentsFiltersAndExpressions() {
    changeUsers();
    assertThat(backup.batch("local", "{find: 'oplog.rs'}")).contains("storedKey", "\"secret\"");
    String filter = "{'o.credentials': {$exists: true}}";
    assertThat(backup.batch("local", "{find: 'oplog.rs', filter: " + filter + "}"))
        .contains("admin.u");
    for (String request :
        List.of(
            "{find: 'oplog.rs'}",
            "{find: 'oplog.rs', sort: {$natural: -1}, tailable: false}",
            "{aggregate: 'oplog.rs', pipeline: [{$project: {o: {$objectToArray: '$o'}}}], cursor: {}}")) {
      assertThat(monitor.batch("local", request))
          .contains("admin.u")
          .doesNotContain("storedKey", "iterationCount", "\"secret\"");
    }
    assertThat(monitor.batch("local", "{find: 'oplog.rs', filter: " + filter + "}"))
        .isEqualTo("[]");
    assertThat(
            TestNode.show(monitor.ok("local", "{count: 'oplog.rs', query: " + filter + "}"), "n"))
        .isEqualTo("0");
    for (String request :
        List.of(
            "{distinct: 'oplog.rs', key: 'o.credentials'}",
            "{aggregate: 1, pipeline: [{$documents: []}, {$unionWith: 'oplog.rs'}], cursor: {}}")) {
      assertThat(monitor.run("local", request).toString()).doesNotContain("storedKey");
    }
  }

  @Test
  void aCursorThatShowsThemEndsWithThePrivilege() {
    changeUsers();
    long cursor =
        TestNode.at(backup.ok("local", "{find: 'oplog.rs', batchSize: 0}"), "cursor.id").int64();
    backup.nowHas("find local");
    backup.refused("local", "{getMore: {$numberLong: '" + cursor + "'}, collection: 'oplog.rs'}");
  }

  @Test
  void noChangeStreamShowsUsers() {
    Doc opened =
        node.ok(
            "admin",
            "{aggregate: 1, pipeline: [{$changeStream: {allChangesForCluster: true, showExpandedEvents: true}}], cursor: {}}");
    changeUsers();
    node.ok("shop", "{insert: 'a', documents: [{}]}");
    String more =
        "{getMore: {$numberLong: '"
            + TestNode.at(opened, "cursor.id").int64()
            + "'}, collection: '$cmd.aggregate'}";
    assertThat(TestNode.show(node.ok("admin", more), "cursor.nextBatch"))
        .contains("shop")
        .doesNotContain("admin");
  }

  @Test
  void theAuditLogHasTheChangesButNoPassword() {
    changeUsers();
    List<Doc> events = node.process().audited();
    assertThat(events.stream().map(each -> each.get("atype").string()))
        .containsExactly(
            "startup", "createRole", "createUser", "updateUser", "dropRole", "directAuthMutation");
    assertThat(events.toString().replace("\"", ""))
        .contains(
            "param: {user: u, db: admin, roles: [{role: r, db: admin}]}", "passwordChanged: true")
        .doesNotContain("first", "second", "iterationCount");
    node.run("admin", "{insert: 'system.users', documents: [{_id: 'admin.u'}]}");
    assertThat(events.getLast().get("result").int32()).isNotZero();
  }
}
