// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Goal: the book accepts what streams may show, and names each kind of violation. */
class StreamIsHistoryTest {
  private static final Scope COLLECTION = new Scope("test", "c");
  private static final Scope DATABASE = new Scope("test", null);
  private static final Scope ALL = new Scope(null, null);

  private final ChangeHistory history = new ChangeHistory();
  private final StreamIsHistory book = new StreamIsHistory(history);

  /** Three changes of a collection with images, and others between them. */
  @BeforeEach
  void commit() {
    commit(
        1,
        "{op: 'c', ns: 'test.$cmd', ui: 'C',"
            + " o: {create: 'c', changeStreamPreAndPostImages: {enabled: true}}}");
    commit(2, "{op: 'i', ns: 'test.c', ui: 'C', o: {_id: 1, x: 1}, o2: {_id: 1}}");
    commit(3, "{op: 'n', ns: '.', o: {msg: 'quiet'}}");
    commit(4, "{op: 'i', ns: 'test.other', ui: 'O', o: {_id: 7}, o2: {_id: 7}}");
    commit(5, "{op: 'u', ns: 'test.c', ui: 'C', o: {_id: 1, x: 2}, o2: {_id: 1}}");
    commit(6, "{op: 'd', ns: 'test.c', ui: 'C', o: {_id: 1}}");
    commit(7, "{op: 'i', ns: 'more.c', ui: 'M', o: {_id: 1}, o2: {_id: 1}}");
  }

  private void commit(long timestamp, String entry) {
    history.add(timestamp, Json.parse(entry));
  }

  private static Doc event(long timestamp, String type, String collection, int id, String rest) {
    return event(
        Places.of(timestamp, 0), type, collection, ", documentKey: {_id: " + id + "}" + rest);
  }

  private static Doc event(String token, String type, String collection, String rest) {
    int dot = collection.indexOf('.');
    return Json.parse(
        "{_id: {_data: '"
            + token
            + "'}, operationType: '"
            + type
            + "', ns: {db: '"
            + collection.substring(0, dot)
            + "', coll: '"
            + collection.substring(dot + 1)
            + "'}"
            + rest
            + "}");
  }

  private static Doc inserted() {
    return event(2, "insert", "test.c", 1, ", fullDocument: {_id: 1, x: 1}");
  }

  private static Doc replaced() {
    return event(
        5,
        "replace",
        "test.c",
        1,
        ", fullDocument: {_id: 1, x: 2}, fullDocumentBeforeChange: {_id: 1, x: 1}");
  }

  private static Doc deleted() {
    return event(6, "delete", "test.c", 1, ", fullDocumentBeforeChange: {_id: 1, x: 2}");
  }

  private static Doc ofOther() {
    return event(4, "insert", "test.other", 7, "");
  }

  private void shown(Scope scope, String from, String to, Doc... events) {
    book.shown(new StreamIsHistory.Batch("it", scope, from, null, List.of(events), to, 0));
  }

  private void assertFound(String problem) {
    assertThat(book.problems()).singleElement().asString().contains(problem);
  }

  private static String behind(long timestamp) {
    return Places.behind(timestamp);
  }

  @Test
  void eachScopeHasItsChangesInAnyBatches() {
    shown(COLLECTION, behind(1), behind(6), inserted(), replaced(), deleted());
    shown(COLLECTION, behind(1), Places.of(2, 0), inserted());
    shown(COLLECTION, Places.of(2, 0), behind(4));
    shown(COLLECTION, behind(4), behind(7), replaced(), deleted());
    shown(DATABASE, behind(1), behind(4), inserted(), ofOther());
    shown(ALL, behind(5), behind(7), deleted(), event(7, "insert", "more.c", 1, ""));
    assertThat(book.problems()).isEmpty();
  }

  @Test
  void ofACloneOnlyTheRenameIsDue() {
    commit(8, "{op: 'i', ns: 'test.system.tmp.clone.1', ui: 'T', o: {_id: 1}, o2: {_id: 1}}");
    commit(9, "{op: 'c', ns: 'test.$cmd', ui: 'U', o: {drop: 'system.tmp.clone.2'}}");
    commit(
        10,
        "{op: 'c', ns: 'test.$cmd', ui: 'T',"
            + " o: {renameCollection: 'test.system.tmp.clone.1', to: 'test.copy'}}");
    shown(ALL, behind(7), behind(9));
    shown(DATABASE, behind(7), behind(9));
    assertThat(book.problems()).isEmpty();

    shown(ALL, behind(9), behind(10));
    assertFound("has missed");
  }

  @Test
  void aNewStreamMayLeaveOutWhatIsOlder() {
    List<Doc> events = List.of(replaced(), deleted());
    book.shown(
        new StreamIsHistory.Batch("it", COLLECTION, behind(1), behind(5), events, behind(6), 0));
    book.shown(
        new StreamIsHistory.Batch("it", COLLECTION, behind(1), behind(6), List.of(), behind(6), 0));
    assertThat(book.problems()).isEmpty();
    book.shown(
        new StreamIsHistory.Batch("it", COLLECTION, behind(1), behind(5), List.of(), behind(6), 0));
    assertFound("has missed delete test.c 1");
  }

  @Test
  void aDropBeforeANewStreamDoesNotEndIt() {
    commit(8, "{op: 'c', ns: 'test.$cmd', ui: 'C', o: {drop: 'c'}}");
    commit(9, "{op: 'i', ns: 'test.c', ui: 'D', o: {_id: 1}, o2: {_id: 1}}");
    List<Doc> events = List.of(event(9, "insert", "test.c", 1, ""));
    book.shown(
        new StreamIsHistory.Batch("it", COLLECTION, behind(7), behind(8), events, behind(9), 0));
    assertThat(book.problems()).isEmpty();
  }

  @Test
  void aMissingEventIsFound() {
    shown(COLLECTION, behind(1), behind(6), inserted(), deleted());
    assertFound("has missed replace test.c 1");
  }

  @Test
  void aPlaceBehindAnEventThatWasNotShownIsFound() {
    shown(COLLECTION, behind(1), behind(6), inserted(), replaced());
    assertFound("has missed delete test.c 1");
  }

  @Test
  void anEventThatIsShownAgainIsFound() {
    shown(COLLECTION, Places.of(2, 0), Places.of(5, 0), inserted(), replaced());
    assertFound("is shown insert");
  }

  @Test
  void eventsInTheWrongOrderAreFound() {
    shown(COLLECTION, behind(1), behind(6), inserted(), deleted(), replaced());
    assertFound("has missed replace");
  }

  @Test
  void anEventThatIsNotCommittedIsFound() {
    shown(COLLECTION, behind(6), Places.of(9, 0), event(9, "insert", "test.c", 2, ""));
    assertFound("before it is committed");
  }

  @Test
  void anEventOfAnotherScopeOrThatNeverHappenedIsFound() {
    shown(COLLECTION, behind(2), behind(4), ofOther());
    assertFound("not in the committed log");
  }

  @Test
  void anEventOfAnotherTypeOrDocumentIsFound() {
    shown(COLLECTION, behind(5), behind(6), event(6, "insert", "test.c", 1, ""));
    shown(COLLECTION, behind(5), behind(6), event(6, "delete", "test.c", 2, ""));
    assertThat(book.problems()).hasSize(2).allMatch(problem -> problem.contains("instead of"));
  }

  @Test
  void aPlaceThatGoesBackOrIsNotCommittedIsFound() {
    shown(COLLECTION, behind(4), behind(3));
    shown(COLLECTION, behind(1), behind(1), inserted());
    shown(COLLECTION, behind(6), behind(9));
    assertThat(book.problems()).hasSize(3);
    assertThat(book.problems().subList(0, 2)).allMatch(each -> each.contains("goes back"));
    assertThat(book.problems().getLast()).contains("not committed");
  }

  @Test
  void wrongAndMissingImagesAreFound() {
    String wrong = ", fullDocumentBeforeChange: {_id: 1, x: 1}";
    shown(COLLECTION, behind(5), behind(6), event(6, "delete", "test.c", 1, wrong));
    String missing = ", fullDocumentBeforeChange: null";
    Doc without = event(6, "delete", "test.c", 1, missing);
    shown(COLLECTION, behind(5), behind(6), without);
    assertThat(book.problems()).hasSize(2).allMatch(each -> each.contains("before delete"));
    book.shown(
        new StreamIsHistory.Batch(
            "it", COLLECTION, behind(5), null, List.of(without), behind(6), 7));
    assertThat(book.problems()).as("images may go with the log").hasSize(2);
  }

  @Test
  void theImageAfterAnUpdateIsThatOfTheUpdate() {
    commit(8, "{op: 'i', ns: 'test.c', ui: 'C', o: {_id: 3, x: 1}, o2: {_id: 3}}");
    commit(9, "{op: 'u', ns: 'test.c', ui: 'C', o: {$v: 2, diff: {u: {x: 5}}}, o2: {_id: 3}}");
    String before = ", fullDocumentBeforeChange: {_id: 3, x: 1}, fullDocument: {_id: 3, x: ";
    shown(COLLECTION, behind(8), behind(9), event(9, "update", "test.c", 3, before + "5}"));
    assertThat(book.problems()).isEmpty();
    shown(COLLECTION, behind(8), behind(9), event(9, "update", "test.c", 3, before + "6}"));
    assertFound("after update");
  }

  @Test
  void aDropEndsTheStreamOfItsCollectionOnly() {
    commit(8, "{op: 'c', ns: 'test.$cmd', ui: 'C', o: {drop: 'c'}}");
    commit(9, "{op: 'i', ns: 'test.c', ui: 'D', o: {_id: 1}, o2: {_id: 1}}");
    Doc drop = event(Places.of(8, 0), "drop", "test.c", "");
    String end = Places.end(Places.of(8, 0));
    Doc invalidate = event(end, "invalidate", "test.c", "");
    Doc later = event(9, "insert", "test.c", 1, "");
    shown(COLLECTION, behind(7), end, drop, invalidate);
    shown(COLLECTION, Places.of(8, 0), end, invalidate);
    shown(COLLECTION, end, behind(9), later);
    shown(DATABASE, behind(7), behind(9), drop, later);
    assertThat(book.problems()).isEmpty();
    shown(COLLECTION, behind(7), behind(9), drop, later);
    assertFound("has missed drop");
  }

  @Test
  void theOperationsOfATransactionHaveTheirNumbers() {
    commit(
        8,
        "{op: 'c', ns: 'admin.$cmd', o: {applyOps: ["
            + "{op: 'i', ns: 'test.other', ui: 'O', o: {_id: 1}, o2: {_id: 1}},"
            + "{op: 'i', ns: 'test.c', ui: 'C', o: {_id: 4}, o2: {_id: 4}}]}}");
    String key = ", documentKey: {_id: 4}, fullDocument: {_id: 4}";
    shown(COLLECTION, behind(7), behind(8), event(Places.of(8, 1), "insert", "test.c", key));
    assertThat(book.problems()).isEmpty();
    shown(COLLECTION, behind(7), behind(8), event(Places.of(8, 0), "insert", "test.c", key));
    assertFound("not in the committed log");
  }

  @Test
  void historyIsLostOnlyWithTheLogAndWithAChange() {
    book.lost("it", DATABASE, behind(4), 5, true);
    book.lost("it", COLLECTION, behind(4), 5, true);
    book.lost("it", new Scope("test", "gone"), behind(4), 5, true);
    assertThat(book.problems()).isEmpty();
    book.lost("it", DATABASE, behind(4), 4, true);
    book.lost("it", new Scope("test", "other"), behind(4), 5, true);
    assertThat(book.problems()).hasSize(2);
    assertThat(book.problems().getFirst()).contains("the log begins at");
    assertThat(book.problems().getLast()).contains("nothing happened since");
  }
}
