// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.sim.client.Linearizability.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: possible histories of a document are accepted, others are not. Method: small ones by hand,
 * and many from a real document, some of them falsified.
 */
class LinearizabilityTest {
  private static final List<HistoryEvent.Kind> KINDS = List.of(HistoryEvent.Kind.values());
  private final List<HistoryEvent> events = new ArrayList<>();

  private HistoryEvent begin(HistoryEvent.Kind kind, long value, long expected, long begun) {
    HistoryEvent event = new HistoryEvent(kind, value, expected, begun);
    events.add(event);
    return event;
  }

  private void put(long value, long begun, long ended) {
    begin(HistoryEvent.Kind.PUT, value, 0, begun).done(ended, 0);
  }

  private Verdict endingWith(long value, long count) {
    return Linearizability.of(events, new HistoryEvent.State(value, count));
  }

  @Test
  void anEmptyHistoryLeavesNothing() {
    assertThat(endingWith(0, 0)).isEqualTo(Verdict.POSSIBLE);
    assertThat(endingWith(1, 0)).isEqualTo(Verdict.IMPOSSIBLE);
  }

  @Test
  void theLastOfTwoWritesStays() {
    put(1, 0, 10);
    put(2, 11, 20);
    assertThat(endingWith(2, 0)).isEqualTo(Verdict.POSSIBLE);
    assertThat(endingWith(1, 0)).isEqualTo(Verdict.IMPOSSIBLE);
  }

  @Test
  void eitherOfTwoWritesAtOnceStays() {
    put(1, 0, 20);
    put(2, 10, 30);
    assertThat(endingWith(1, 0)).isEqualTo(Verdict.POSSIBLE);
    assertThat(endingWith(2, 0)).isEqualTo(Verdict.POSSIBLE);
  }

  @Test
  void aLostWriteShows() {
    put(1, 0, 10);
    assertThat(endingWith(0, 0)).isEqualTo(Verdict.IMPOSSIBLE);
  }

  @Test
  void anUnknownWriteMayHaveTakenEffectAtAnyTime() {
    var unused = begin(HistoryEvent.Kind.PUT, 1, 0, 0);
    put(2, 100, 110);
    assertThat(endingWith(2, 0)).isEqualTo(Verdict.POSSIBLE);
    assertThat(endingWith(1, 0)).isEqualTo(Verdict.POSSIBLE);
    assertThat(endingWith(0, 0)).isEqualTo(Verdict.IMPOSSIBLE);
  }

  @Test
  void aWriteWithoutEffectHasNone() {
    begin(HistoryEvent.Kind.PUT, 1, 0, 0).nothing();
    assertThat(endingWith(0, 0)).isEqualTo(Verdict.POSSIBLE);
    assertThat(endingWith(1, 0)).isEqualTo(Verdict.IMPOSSIBLE);
  }

  @Test
  void twoInsertsNeedADeleteBetween() {
    begin(HistoryEvent.Kind.INSERT, 1, 0, 0).done(10, 0);
    begin(HistoryEvent.Kind.INSERT, 2, 0, 20).done(30, 0);
    assertThat(endingWith(2, 0)).isEqualTo(Verdict.IMPOSSIBLE);
    var unused = begin(HistoryEvent.Kind.DELETE, 3, 0, 5);
    assertThat(endingWith(2, 0)).isEqualTo(Verdict.POSSIBLE);
  }

  @Test
  void aSwapFindsWhatItNamed() {
    put(1, 0, 10);
    begin(HistoryEvent.Kind.SWAP, 2, 1, 20).done(30, 0);
    assertThat(endingWith(2, 0)).isEqualTo(Verdict.POSSIBLE);
    begin(HistoryEvent.Kind.SWAP, 3, 1, 40).done(50, 0);
    assertThat(endingWith(3, 0)).isEqualTo(Verdict.IMPOSSIBLE);
  }

  @Test
  void countsComeInOrder() {
    put(1, 0, 10);
    begin(HistoryEvent.Kind.COUNT, 2, 0, 20).done(30, 1);
    begin(HistoryEvent.Kind.COUNT, 3, 0, 40).done(50, 2);
    assertThat(endingWith(3, 2)).isEqualTo(Verdict.POSSIBLE);
    begin(HistoryEvent.Kind.COUNT, 4, 0, 60).done(70, 2);
    assertThat(endingWith(4, 2)).isEqualTo(Verdict.IMPOSSIBLE);
  }

  private void read(long value, long count, long begun, long ended) {
    begin(HistoryEvent.Kind.READ, 0, 0, begun).showed(ended, new HistoryEvent.State(value, count));
  }

  @Test
  void aReadShowsTheLastWriteThatEndedBeforeItBegan() {
    put(1, 0, 10);
    read(1, 0, 11, 12);
    put(2, 20, 30);
    read(2, 0, 31, 40);
    assertThat(endingWith(2, 0)).isEqualTo(Verdict.POSSIBLE);
    read(1, 0, 31, 40);
    assertThat(endingWith(2, 0)).isEqualTo(Verdict.IMPOSSIBLE);
  }

  @Test
  void aReadDuringAWriteShowsTheOldOrTheNewButNeverTheOldAfterTheNew() {
    put(1, 0, 10);
    put(2, 20, 60);
    read(1, 0, 21, 30);
    read(2, 0, 31, 40);
    assertThat(endingWith(2, 0)).isEqualTo(Verdict.POSSIBLE);
    read(1, 0, 41, 50);
    assertThat(endingWith(2, 0)).isEqualTo(Verdict.IMPOSSIBLE);
  }

  @Test
  void aReadSettlesWhatNobodyKnewOfAWrite() {
    put(1, 0, 10);
    var unused = begin(HistoryEvent.Kind.PUT, 2, 0, 20);
    read(2, 0, 30, 40);
    assertThat(endingWith(1, 0)).isEqualTo(Verdict.IMPOSSIBLE);
    assertThat(endingWith(2, 0)).isEqualTo(Verdict.POSSIBLE);
  }

  @Test
  void aReadOfWhichNothingIsKnownSaysNothing() {
    put(1, 0, 10);
    var unused = begin(HistoryEvent.Kind.READ, 0, 0, 20);
    assertThat(endingWith(1, 0)).isEqualTo(Verdict.POSSIBLE);
  }

  @Test
  @Tag("full")
  void whatReallyHappenedIsPossibleAndWhatDidNotIsFound() {
    int found = 0;
    int accepted = 0;
    for (int seed = 0; seed < 300; seed++) {
      events.clear();
      HistoryEvent.State end = happen(new Random(seed), 60);
      Verdict verdict = Linearizability.of(events, end);
      assertThat(verdict).as("seed %d", seed).isNotEqualTo(Verdict.IMPOSSIBLE);
      accepted += verdict == Verdict.POSSIBLE ? 1 : 0;
      HistoryEvent last = lastDone();
      if (last != null) {
        // nobody ever wrote that
        assertThat(Linearizability.of(events, new HistoryEvent.State(-1, 0)))
            .isNotEqualTo(Verdict.POSSIBLE);
        events.add(again(last));
        found += Linearizability.of(events, end) == Verdict.IMPOSSIBLE ? 1 : 0;
      }
    }
    assertThat(accepted).isGreaterThan(290);
    assertThat(found).isGreaterThan(200);
  }

  /** Clients work on one document at once; some never get a reply. */
  private HistoryEvent.State happen(Random random, int writes) {
    HistoryEvent.State state = HistoryEvent.State.ABSENT;
    long now = 0;
    List<HistoryEvent> open = new ArrayList<>();
    for (int value = 1; value <= writes || !open.isEmpty(); ) {
      now += random.nextInt(1, 10);
      if (value <= writes && (open.isEmpty() || (open.size() < 4 && random.nextBoolean()))) {
        HistoryEvent.Kind kind = KINDS.get(random.nextInt(KINDS.size()));
        open.add(begin(kind, value++, state.value(), now));
      } else {
        HistoryEvent event = open.remove(random.nextInt(open.size()));
        boolean lost = random.nextInt(8) == 0;
        if (event.kind() == HistoryEvent.Kind.READ && !lost) {
          event.showed(++now, state);
          continue;
        }
        HistoryEvent.State next = event.effectOn(state);
        if (lost && random.nextBoolean()) {
          continue;
        }
        if (next == null) {
          if (!lost) {
            event.nothing();
          }
          continue;
        }
        state = next;
        if (!lost) {
          event.done(++now, state.count());
        }
      }
    }
    return state;
  }

  private HistoryEvent lastDone() {
    return events.stream()
        .filter(
            event ->
                event.outcome() == HistoryEvent.Outcome.DONE
                    && event.kind() == HistoryEvent.Kind.COUNT)
        .reduce((one, other) -> other)
        .orElse(null);
  }

  /** An acknowledged write that never took effect. */
  private static HistoryEvent again(HistoryEvent event) {
    HistoryEvent twin = new HistoryEvent(HistoryEvent.Kind.SWAP, 1000, -7, event.begun());
    twin.done(event.ended(), 0);
    return twin;
  }
}
