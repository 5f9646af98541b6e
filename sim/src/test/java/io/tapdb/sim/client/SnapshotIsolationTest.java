// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.client;

import static io.tapdb.sim.invariant.DocumentHistory.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.oplog.OpTime;
import io.tapdb.sim.invariant.DocumentHistory;
import io.tapdb.sim.invariant.DocumentHistory.Seen;
import io.tapdb.sim.invariant.LoggedChange;
import io.tapdb.sim.invariant.LoggedEntry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Goal: the book accepts what transactions may see and do, and finds what they may not. */
class SnapshotIsolationTest {
  private static final String A = name("a");
  private static final String B = name("b");

  private final DocumentHistory log = new DocumentHistory();
  private final SnapshotIsolation book = new SnapshotIsolation(log);

  private static String name(String id) {
    return DocumentHistory.document("test.strict", id);
  }

  private static LoggedChange write(String id, long value) {
    return new LoggedChange("1/" + id, "test.strict", id, false, List.of(value));
  }

  private static LoggedChange delete(String id) {
    return new LoggedChange("1/" + id, "test.strict", id, true, List.of());
  }

  private void log(String transaction, LoggedChange... changes) {
    log.add(new OpTime(log.size() + 1, 1), new LoggedEntry(transaction, List.of(changes)));
  }

  /** Both documents exist. */
  @BeforeEach
  void insert() {
    log("", write("a", 1));
    log("", write("b", 2));
  }

  private List<String> problems() {
    return book.check();
  }

  private void assertFound(String problem) {
    assertThat(problems()).singleElement().asString().contains(problem);
  }

  @Test
  void aTransactionMayReadWhatIsOldByItsCommit() {
    SeenTransaction one = book.begin("one", 0);
    one.read(A, 1);
    log("", write("b", 3));
    one.read(B, 2);
    one.wrote(A, 4);
    one.read(A, 4);
    one.wrote(A, 5);
    book.commits(one);
    log("one", write("a", 4), write("a", 5));
    book.committed(one);
    assertThat(problems()).isEmpty();
  }

  @Test
  void readsOfTwoStatesAreFound() {
    SeenTransaction one = book.begin("one", 0);
    one.read(A, 1);
    log("", write("a", 3));
    log("", write("b", 4));
    one.read(B, 4);
    book.committed(one);
    assertFound("did not read one state");
  }

  @Test
  void aReadThatIsNotRepeatableIsFound() {
    SeenTransaction one = book.begin("one", 0);
    one.read(A, 1);
    log("", delete("a"));
    one.read(A, ABSENT);
    book.committed(one);
    assertFound("did not read one state");
  }

  @Test
  void aStateOlderThanWhatTheSessionKnewIsFound() {
    log("", write("a", 3));
    SeenTransaction one = book.begin("one", 3);
    one.read(A, 1);
    book.committed(one);
    assertFound("did not read one state between entries 3 and 3");
  }

  @Test
  void aTransactionThatWritesMustSeeWhatWasCommittedBefore() {
    log("", write("a", 3));
    SeenTransaction one = book.begin("one", 0);
    one.read(A, 1);
    one.wrote(B, 4);
    log("one", write("b", 4));
    book.committed(one);
    assertFound("did not read one state");
  }

  @Test
  void aTransactionThatDoesNotSeeItsWritesIsFound() {
    SeenTransaction one = book.begin("one", 0);
    one.wrote(A, 3);
    one.read(A, 1);
    book.ended(one);
    assertFound("wrote 3 to " + A + " and then read 1");
  }

  @Test
  void aLostUpdateIsFound() {
    SeenTransaction one = book.begin("one", 0);
    one.read(A, 1);
    log("", write("a", 3));
    one.wrote(A, 4);
    log("one", write("a", 4));
    book.committed(one);
    assertFound("has overwritten a newer change of " + A);
  }

  @Test
  void aCommitThatIsDoneTwiceIsFound() {
    SeenTransaction one = book.begin("one", 0);
    one.wrote(A, 3);
    log("one", write("a", 3));
    log("one", write("a", 3));
    book.committed(one);
    assertFound("was committed and is in 2 entries");
  }

  @Test
  void aCommitThatIsNotLoggedIsFound() {
    SeenTransaction one = book.begin("one", 0);
    one.wrote(A, 3);
    book.committed(one);
    assertFound("was committed and is in 0 entries");
  }

  @Test
  void anEntryWithoutAllWritesIsFound() {
    SeenTransaction one = book.begin("one", 0);
    one.wrote(A, 3);
    one.wrote(B, ABSENT);
    log("one", write("a", 3));
    book.committed(one);
    assertFound("was logged with {" + A + "=[3]}");
  }

  @Test
  void aTransactionThatWasNotCommittedAndIsLoggedIsFound() {
    SeenTransaction one = book.begin("one", 0);
    one.wrote(A, 3);
    book.commits(one);
    book.ended(one);
    log("one", write("a", 3));
    assertFound("did not commit and is in the log");
  }

  @Test
  void aReadOfWhatIsNotCommittedIsFound() {
    SeenTransaction one = book.begin("one", 0);
    book.sends(3);
    one.wrote(A, 3);
    book.shown(List.of(new Seen(A, 3)), false);
    assertFound("was never committed");
  }

  @Test
  void aReadOfAPartIsFound() {
    log("one", write("a", 3), write("b", 4));
    book.shown(List.of(new Seen(A, 3), new Seen(B, 2)), true);
    assertFound("a read at majority has shown");
  }

  @Test
  void aLocalReadOfAPartIsFoundAtTheEnd() {
    book.shown(List.of(new Seen(A, 3), new Seen(B, 2)), false);
    assertThat(book.problems()).isEmpty();
    log("one", write("a", 3), write("b", 4));
    assertFound("never there together");
  }

  @Test
  void aLocalReadMayShowWhatIsRolledBack() {
    book.shown(List.of(new Seen(A, 3), new Seen(B, 2)), false);
    log("", write("a", 4));
    assertThat(problems()).isEmpty();
  }

  @Test
  void aDroppedCollectionIsEmpty() {
    log("", new LoggedChange("", "test.strict", "", true, List.of()));
    book.shown(List.of(new Seen(A, ABSENT), new Seen(B, ABSENT)), true);
    assertThat(problems()).isEmpty();
    book.shown(List.of(new Seen(A, 1), new Seen(B, ABSENT)), true);
    // the second document did not exist yet
    assertThat(problems()).isEmpty();
    List<Seen> late = new ArrayList<>(List.of(new Seen(A, ABSENT), new Seen(B, 2)));
    book.shown(late, true);
    assertThat(problems()).hasSize(1);
  }
}
