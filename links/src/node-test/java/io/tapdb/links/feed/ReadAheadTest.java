// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Reservation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.ManualClock;
import io.tapdb.replica.SteppedThreads;
import io.tapdb.replica.peer.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reader at the end of a long line, whose origin has twenty rounds of documents. */
class ReadAheadTest {
  private static final int DOCUMENTS = 20_000;

  private final Origin origin = new Origin(TestNode.with().largeLog());
  private final FarOrigin far = new FarOrigin(origin.node);
  private final ManualClock clock = new ManualClock();
  private final SteppedThreads threads = new SteppedThreads(clock);
  private final MemoryAccount account = MemoryAccount.root("readAhead", 64 << 20);
  private final FeedSource source =
      new ReadAhead(
          new OriginSet(OriginAddress.parse("far:1"), far, threads, clock), account, threads);
  private final List<Long> records = new ArrayList<>();
  private FeedRequest request = FeedRequest.of(Origin.MIRROR, FeedPosition.BEGINNING);
  private int roundTrips;

  @BeforeEach
  void fill() {
    origin.node.fill("c", 1, DOCUMENTS, "");
  }

  @AfterEach
  void stop() {
    source.close();
    assertThat(account.used()).isZero();
    origin.close();
  }

  private FeedMessage answer(FeedRequest asked) {
    Outcome outcome = new Outcome();
    source.ask(asked, outcome);
    threads.settle();
    for (int tries = 0; outcome.message == null && tries < 3; tries++) {
      roundTrips++;
      far.deliver();
      threads.advance(80);
    }
    assertThat(outcome.refusal).isNull();
    return outcome.message;
  }

  private FeedMessage round() {
    return take(answer(request));
  }

  private FeedMessage take(FeedMessage round) {
    round.entries().stream()
        .flatMap(entry -> entry.operations().stream())
        .filter(operation -> operation.has("rid"))
        .forEach(operation -> records.add(operation.get("rid").int64()));
    if (round.range() != null) {
      round.range().rows().forEach(row -> records.add(row.recordId()));
    }
    request = request.at(round.position());
    return round;
  }

  private void rounds(int count) {
    for (int i = 0; i < count; i++) {
      round();
    }
  }

  private void catchUp(int documents) {
    FeedMessage last = round();
    while (Sequel.isWaiting(last)) {
      last = round();
    }
    assertThat(records).hasSize(documents).isSorted().doesNotHaveDuplicates();
  }

  private List<Long> budgets() {
    return far.commands.stream().map(FeedReply::budgetIn).toList();
  }

  @Test
  void copiesAndFollowsInAFewRoundTripsAndKeepsNoMemoryWhenIdle() {
    catchUp(DOCUMENTS);
    assertThat(roundTrips).isLessThanOrEqualTo(5);
    origin.node.fill("c", DOCUMENTS + 1, 2 * DOCUMENTS, "");
    catchUp(2 * DOCUMENTS);
    assertThat(roundTrips).isLessThanOrEqualTo(10);

    rounds(2);
    source.ask(request, new Outcome());
    assertThat(account.used()).isZero();
    assertThat(budgets().getLast()).isZero();
  }

  @Test
  void asksForTheNextReplyWhenOneBeginsButHoldsNoMoreThanThree() {
    origin.node.fill("c", DOCUMENTS + 1, 3 * DOCUMENTS, "");
    rounds(1);
    Outcome second = new Outcome();
    source.ask(request, second);
    far.deliver();
    threads.settle();
    assertThat(far.commands).hasSize(3);

    far.beginReply();
    assertThat(far.commands).hasSize(4);

    far.deliver();
    threads.settle();
    assertThat(far.commands).hasSize(4);
    take(second.message);
    catchUp(3 * DOCUMENTS);
    assertThat(far.commands).map(Doc::toString).doesNotHaveDuplicates();
  }

  @Test
  @Tag("full")
  void repliesMayBeginEndAndBreakInAnyOrder() {
    SplittableRandom random = new SplittableRandom(1);
    for (int pass = 0; pass < 20; pass++) {
      records.clear();
      request = FeedRequest.of(Origin.MIRROR, FeedPosition.BEGINNING);
      FeedMessage last;
      do {
        Outcome outcome = new Outcome();
        source.ask(request, outcome);
        for (int steps = 0; outcome.message == null && steps < 1000; steps++) {
          far.stepAtRandom(random);
          threads.advance(40);
        }
        last = take(outcome.message);
      } while (Sequel.isWaiting(last));

      assertThat(records).hasSize(DOCUMENTS).isSorted();
      assertThat(Set.copyOf(records)).hasSize(DOCUMENTS);
    }
  }

  @Test
  void aShortLineGetsTheRequestsOfTheReaderAndNoOthers() {
    far.line = new Line(100_000, 0, 0, 0, 0, 0);
    catchUp(DOCUMENTS);
    assertThat(budgets()).hasSize(20).containsOnly(0L);
  }

  @Test
  void goesOnRoundByRoundWithoutMemoryToSpare() {
    try (Reservation others = account.open()) {
      others.growAnyway(account.limit());
      catchUp(DOCUMENTS);
    }
    assertThat(budgets()).containsOnly(0L);
  }

  @Test
  void readsAnOriginThatKnowsNoBudget() {
    far.isOld = true;
    catchUp(DOCUMENTS);
    assertThat(far.commands).hasSize(20);
  }

  @Test
  void anotherRequestIsNeverAnsweredFromWhatWasReadAhead() {
    rounds(2);
    assertThat(answer(request.with(FeedRequest.Copy.DIGEST)).range().rows()).isEmpty();
    assertThat(account.used()).isZero();

    rounds(2);
    origin.delete(1);
    assertThat(Origin.operations(answer(request.current(true)))).containsExactly("d {_id: 1}");
  }

  @Test
  void tellsTheOriginOnlyWhatTheReaderHasMadeDurable() {
    request = request.by(new FeedReader("r", "t", OpTime.NULL, Doc.EMPTY));
    rounds(2);
    assertThat(budgets()).containsOnly(0L);
    OpTime held = request.position().after();
    request = request.by(new FeedReader("r", "t", held, Doc.EMPTY));
    origin.node.fill("c", DOCUMENTS + 1, DOCUMENTS + 1, "");
    catchUp(DOCUMENTS + 1);

    assertThat(budgets().getLast()).isPositive();
    assertThat(origin.node.feeds().holds().readers().getFirst().held()).isEqualTo(held);
  }

  @Test
  void aCallThatBreaksIsRepeatedWithoutItsBudget() {
    rounds(2);
    far.breakCall();
    threads.advance(100);
    assertThat(budgets().getLast()).isZero();
    catchUp(DOCUMENTS);
  }

  @Test
  void aLargeRoundThatHadNoRoomIsNotFetchedAgain() {
    origin.update(2500, "{$set: {text: '" + "x".repeat(3 << 20) + "'}}");
    rounds(2);
    FeedRequest asked = request;
    assertThat(round().isLarge()).isTrue();
    int calls = far.commands.size();
    assertThat(answer(asked).position()).isEqualTo(request.position());
    assertThat(far.commands).hasSize(calls);
    catchUp(DOCUMENTS);
  }

  private FeedReply reply(long budget) {
    Doc command = new DocWriter().copyAll(request.toDoc()).put(FeedReply.BUDGET, budget).build();
    var pending = origin.node.begin("admin", command);
    origin.node.threads().settle();
    return FeedReply.parse(pending.reply());
  }

  @Test
  void theOriginKeepsToTheBudgetAndToItsMemory() {
    assertThat(reply(1).rounds()).isOne();
    assertThat(reply(300_000).bytes()).isBetween(200_000L, 300_000L);
    assertThat(reply(Long.MAX_VALUE).rounds()).isEqualTo(20);
    MemoryAccount operations = origin.node.context().operations().memory().operations();
    try (Reservation others = operations.open()) {
      others.growAnyway(operations.limit() / 4 * 3);
      assertThat(reply(Long.MAX_VALUE).rounds()).isOne();
    }
    assertThat(operations.used()).isZero();
  }

  @Test
  void aChangeOfDefinitionsEndsAReply() {
    catchUp(DOCUMENTS);
    origin.node.ok("{collMod: 'c', validator: {}}");
    origin.node.fill("c", DOCUMENTS + 1, DOCUMENTS + 5000, "");
    request = FeedRequest.of(new FeedSubject.Databases(List.of("test")), request.position());
    assertThat(reply(Long.MAX_VALUE).rounds()).isOne();
  }
}
