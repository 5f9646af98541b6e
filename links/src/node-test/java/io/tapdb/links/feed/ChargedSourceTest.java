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
import java.util.List;
import org.junit.jupiter.api.Test;

/** Readers that share 10 MiB for their large rounds. */
class ChargedSourceTest {
  private final MemoryAccount account = MemoryAccount.root("largeRounds", 10 << 20);
  private final ChargedSource.Turns turns = new ChargedSource.Turns(account);
  private final SteppedThreads threads = new SteppedThreads(new ManualClock());

  /** A reader, and its origin, which answers at once. */
  private final class Reader implements FeedSource.Listener {
    private final FeedSource source;
    private int fetched;
    private int received;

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
              listener.received(round);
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
