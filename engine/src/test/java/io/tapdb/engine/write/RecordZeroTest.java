// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.modify.DocumentEdit;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Entries in which version 0.6.0 has put several documents into record 0, and the repair. */
class RecordZeroTest {
  private static final Namespace USERS = new Namespace("admin", "system.users");

  private final TestEngine old = new TestEngine();
  private final TestEngine member = new TestEngine();

  private static <R> R edit(TestEngine engine, Function<DocumentEdit, R> change) {
    return engine.await(
        (WriteListener<R> done) ->
            engine.engine().system().edit(Operation.UNSTOPPABLE, true, change, done));
  }

  private void put(String... documents) {
    edit(
        old,
        edit -> {
          List.of(documents).forEach(each -> edit.put(USERS, Json.parse(each)));
          return true;
        });
  }

  private static List<String> users(TestEngine engine) {
    List<String> found = new ArrayList<>();
    return engine
        .engine()
        .system()
        .read(
            Operation.UNSTOPPABLE,
            stored -> {
              stored.forEach(USERS, each -> found.add(each.get("_id").string() + each.get("v")));
              return found;
            });
  }

  private static List<String> damage(TestEngine engine) {
    return engine.engine().listings().validateAll(Operation.UNSTOPPABLE);
  }

  private void moveLastEntryToRecordZero() {
    for (Doc operation : TransactionEntry.operations(new Doc(old.log.getLast().entry()))) {
      ByteBuffer.wrap(operation.bytes())
          .order(ByteOrder.LITTLE_ENDIAN)
          .putLong(operation.offset() + 9, 0);
    }
  }

  /** The old primary has logged the inserts with id 0, and the update with the next free id. */
  @BeforeEach
  void followOldPrimary() {
    // uses up the UUID that every test engine draws first
    old.create("{}");
    old.drop();
    put("{_id: 'root', v: 1}");
    put("{_id: 'ann', v: 1}", "{_id: 'bob', v: 1}");
    moveLastEntryToRecordZero();
    put("{_id: 'bob', v: 2}");
    for (int i = 0; i < 100; i++) {
      old.insert("{_id: " + i + "}");
    }
    member.follow();
    member.applyAll(old.log);
  }

  @Test
  void aFollowerAndARecoveryReachTheStateOfTheOldPrimary() {
    member.expectDamage();
    assertThat(users(member)).containsExactly("bob1", "root1", "bob2");
    assertThat(damage(member)).contains(USERS + ": record 0 has an id that is not valid");
    member.restart();
    assertThat(users(member)).containsExactly("bob1", "root1", "bob2");
  }

  @Test
  void oneEntryMayDeleteRecordZeroTwice() {
    member.expectDamage();
    edit(
        old,
        edit -> {
          List.of("ann", "bob").forEach(id -> edit.remove(USERS, id));
          return true;
        });
    moveLastEntryToRecordZero();

    member.applyAll(List.of(old.log.getLast()));

    assertThat(users(member)).containsExactly("root1", "bob2");
    assertThat(damage(member)).isNotEmpty();
  }

  @Test
  void aRebuildKeepsTheLastVersionsAndCanBeCutOffAnywhere() {
    member.lead(2);
    int before = member.log.size();

    List<String> lost = edit(member, edit -> edit.rebuild(USERS));

    assertThat(lost).containsExactly("ann");
    assertThat(users(member)).containsExactly("bob2", "root1");
    assertThat(damage(member)).isEmpty();
    for (int kept = member.log.size() - 1; kept >= before; kept--) {
      member.crash(kept);
      assertThat(users(member)).containsExactly("bob1", "root1", "bob2");
    }
    assertThat(edit(member, (DocumentEdit edit) -> edit.rebuild(USERS))).isEqualTo(lost);
  }
}
