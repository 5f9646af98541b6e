// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: every member keeps the old values, so an undo goes on whoever is the primary. */
@Tag("full")
class UndoInSetTest {
  private static final int DOCUMENTS = 1500;

  private final TestSet set = TestSet.of(3).initiate();

  @AfterEach
  void stop() {
    set.close();
  }

  private void fill() {
    Object documents =
        IntStream.range(0, DOCUMENTS).mapToObj(id -> "{_id: " + id + ", a: 1}").toList();
    set.ok("shop", "{insert: 'c', documents: " + documents + "}");
  }

  private String undoOfNewest() {
    Doc list = set.ok("admin", "{listUndo: 1}");
    return "{undo: '" + Pending.at(list, "statements.0.id").string() + "', apply: true}";
  }

  private void failOver() {
    TestMember old = set.primary();
    old.kill();
    set.until(() -> set.writable().isPresent(), 60_000);
    old.restart();
    set.advance(5000);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{update: 'c', updates: [{q: {}, u: {$inc: {a: 1}}, multi: true}]}",
        "{delete: 'c', deletes: [{q: {}, limit: 0}]}",
        "{drop: 'c'}"
      })
  void anotherPrimaryUndoesItAndTheNextDoesNothingTwice(String mistake) {
    fill();
    List<String> before = set.primary().documents("shop", "c");
    set.ok("shop", mistake);
    String undo = undoOfNewest();
    failOver();
    set.ok("admin", undo);
    assertThat(set.primary().documents("shop", "c")).isEqualTo(before);
    set.ok("shop", "{delete: 'c', deletes: [{q: {_id: 7}, limit: 1}]}");
    failOver();

    assertThat(Pending.at(set.ok("admin", undo), "collections.0.restored").int64()).isZero();
    set.advance(1000);
    set.members().forEach(each -> assertThat(each.documents("shop", "c")).hasSize(DOCUMENTS - 1));
  }

  @Test
  void anUndoThatIsRolledBackIsMadeAgain() {
    fill();
    set.ok("shop", "{drop: 'c'}");
    String undo = undoOfNewest();
    set.advance(1000);
    TestMember first = set.primary();
    set.isolate(first, true);
    first.begin("admin", undo);
    set.until(
        () -> set.members().stream().anyMatch(each -> each != first && each.isWritable()), 60_000);
    set.isolate(first, false);
    set.advance(30_000);
    first.ok("admin", "{replSetStepUp: 1}");
    set.until(first::isWritable, 60_000);

    assertThat(Pending.at(set.ok("admin", undo), "collections.0.restored").int64())
        .isEqualTo(DOCUMENTS);
  }
}
