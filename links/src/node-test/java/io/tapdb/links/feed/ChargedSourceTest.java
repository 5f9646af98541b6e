// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.ManualClock;
import io.tapdb.replica.SteppedThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Readers that share 10 MiB for their large rounds. */
class ChargedSourceTest {
  private final MemoryAccount account = MemoryAccount.root("largeRounds", 10 << 20);
  private final ChargedSource.Turns turns = new ChargedSource.Turns(account);
  private final SteppedThreads threads = new SteppedThreads(new ManualClock());

  /** Whether the heap takes the reply for a listener. */
  private Predicate<FeedSource.Listener> hasRoom = any -> true;

  /** A reader, and its origin, which answers at once. */
  private final class Reader implements FeedSource.Listener {
    private final FeedSource source;
    private final List<String> silences = new ArrayList<>();
    private int fetched;
    private int received;
    private int waits;

    Reader(int megabytes) {
      Doc operation = new DocWriter().put("o", "x".repeat(megabytes << 20)).build();
      List<FeedEntry> entries = List.of(new FeedEntry(OpTime.NULL, 0, List.of(operation)));
      FeedMessage round =
          new FeedMessage(null, FeedPosition.BEGINNING, entries, null, 0, 0, null, Doc.EMPTY);
      FeedSource origin =
          new FeedSource() {
            @Override
            public void ask(FeedRequest request, Listener listener) {
              fetched++;
              if (hasRoom.test(listener)) {
                listener.received(round);
              } else {
                listener.foundNoRoom(operation.length());
              }
            }

            @Override
            public void close() {}
          };
      source = new ChargedSource(origin, turns, threads);
      source.ask(null, this);
    }

    @Override
    public void received(FeedMessage message) {
      received++;
    }

    @Override
    public void refused(TapdbException why) {
      throw why;
    }

    @Override
    public void silent(String reason) {
      silences.add(reason);
    }

    @Override
    public void waitsForMemory() {
      waits++;
    }
  }

  @Test
  void repliesThatFindNoRoomInTheHeapAreFetchedOnceMoreAndInTurn() {
    hasRoom = listener -> listener.isCharged(6 << 20);
    List<Reader> readers = List.of(new Reader(6), new Reader(6), new Reader(6));
    for (Reader reader : readers) {
      assertThat(reader.fetched).isOne();
      threads.advance(60_000);
      assertThat(List.of(reader.received, reader.fetched)).containsExactly(1, 2);
      assertThat(reader.silences).isEmpty();
      reader.source.release();
    }
  }

  @Test
  void aHeapThatStaysFullIsReportedAndTriedRarely() {
    hasRoom = any -> false;
    Reader reader = new Reader(6);
    threads.advance(60_000);
    assertThat(reader.fetched).isBetween(10, 20);
    assertThat(reader.silences.getLast()).contains("--memoryMB");
    assertThat(account.used()).isZero();

    hasRoom = any -> true;
    Reader other = new Reader(6);
    int waits = reader.waits;
    threads.advance(60_000);
    assertThat(reader.waits).as("what would clear the report").isEqualTo(waits);
    other.source.release();
    threads.advance(1000);
    assertThat(reader.received).isOne();
  }

  @Test
  void aUsualRoundThatFindsNoRoomDoesNotWaitBehindLargeOnes() {
    List<Reader> large = List.of(new Reader(6), new Reader(6));
    hasRoom = any -> false;
    Reader usual = new Reader(1);
    hasRoom = any -> true;
    threads.advance(1000);
    assertThat(List.of(usual.received, large.getLast().received)).containsExactly(1, 0);
  }

  @Test
  void aRoundThatDoesNotFitIsFetchedOnceMoreWhenThereIsRoom() {
    Reader first = new Reader(6);
    Reader second = new Reader(6);
    assertThat(new Reader(1).received).as("a usual round").isOne();
    threads.advance(1000);
    assertThat(List.of(first.received, second.received, second.fetched)).containsExactly(1, 0, 1);
    first.source.release();
    threads.advance(1000);
    assertThat(List.of(second.received, second.fetched)).containsExactly(1, 2);
    second.source.close();
    assertThat(account.used()).isZero();
  }

  @Test
  void aRoundBeyondTheLimitGetsItsTurnAndOneThatIsClosedKeepsNobodyWaiting() {
    Reader first = new Reader(3);
    Reader closed = new Reader(9);
    Reader huge = new Reader(12);
    Reader last = new Reader(3);
    closed.source.close();
    first.source.ask(null, first);
    threads.advance(1000);
    assertThat(List.of(first.received, huge.received, last.received)).containsExactly(1, 1, 0);
    huge.source.release();
    threads.advance(1000);
    assertThat(List.of(first.received, last.received, closed.received)).containsExactly(2, 1, 0);
  }
}
