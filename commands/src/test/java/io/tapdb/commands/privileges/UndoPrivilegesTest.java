// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.privileges;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nobody sees or restores by an undo what they may not read and write. */
class UndoPrivilegesTest {
  private final TestNode node = Caller.guardedPrimary(TestNode.with());
  private String undo;

  @BeforeEach
  void makeAMistake() {
    node.ok("admin", "{configureUndo: 1, enabled: true}");
    node.fill("c", 1, 20, "a: #");
    Caller.user(node, "ann", "remove test.c")
        .ok("test", "{delete: 'c', deletes: [{q: {}, limit: 0}]}");
    node.ok("{insert: 'c', documents: [{_id: 1}]}");
    Doc listed = TestNode.at(node.ok("admin", "{listUndo: 1}"), "statements.0").doc();
    assertThat(listed.get("user").string()).isEqualTo("ann@admin");
    undo = "{undo: '" + listed.get("id").string() + "'";
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void aStrangerLearnsNothing() {
    Caller stranger =
        Caller.user(node, "bob", "find test.other", "insert test", "update test", "remove test");

    assertThat(stranger.ok("admin", "{listUndo: 1}").get("statements").doc().isEmpty()).isTrue();
    assertThat(Caller.code(stranger.run("admin", undo + ", apply: true}"))).isEqualTo(4);
    stranger.refused("admin", "{undo: 1, ns: 'test.c', from: {$date: 0}, until: {$date: 1}}");
    stranger.refused("admin", "{configureUndo: 1, forget: true}");
    Caller.user(node, "eve", "insert test.c").refused("admin", "{listUndo: 1}");
  }

  @Test
  void aViewComesBackOnlyForWhoMayReadItsSource() {
    node.ok("{create: 'v', viewOn: 'c', pipeline: []}");
    node.ok("{drop: 'v'}");
    Value id = TestNode.at(node.ok("admin", "{listUndo: 1}"), "statements.0.id");
    String[] rights =
        Stream.of(
                "find", "insert", "update", "remove", "createIndex", "collMod", "createCollection")
            .map(action -> action + " test.v")
            .toArray(String[]::new);

    assertThat(Caller.user(node, "bob", rights).refused("admin", "{undo: " + id + ", apply: true}"))
        .contains("test.c");
  }

  @Test
  void aReaderOnlyLooks() {
    Caller reader = Caller.user(node, "bob", "find test.c");

    assertThat(TestNode.show(reader.ok("admin", undo + "}"), "collections.0.restored"))
        .contains("19");
    reader.refused("admin", undo + ", apply: true}");
    assertThat(node.find("{find: 'c'}")).hasSize(1);
  }

  @Test
  void conflictsAreWrittenOnlyWhereTheUserMayWrite() {
    Caller writer =
        Caller.user(node, "bob", "find test.c", "insert test.c", "update test.c", "remove test.c");
    Doc report = TestNode.at(writer.ok("admin", undo + ", apply: true}"), "collections.0").doc();

    assertThat(report.get("conflicts").int64()).isOne();
    assertThat(node.ok("{listCollections: 1}").toString()).doesNotContain("conflicts");
    assertThat(node.find("{find: 'c'}")).hasSize(20);
  }
}
