// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.oplog.Divergence;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.ManualClock;
import io.tapdb.replica.SteppedThreads;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.StreamListener;
import io.tapdb.replica.port.ReplySink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The search for a common entry takes several answers, which must be about one history. */
class OplogComparisonTest implements OplogComparison.Listener {
  private static final OplogSettings SETTINGS = new OplogSettings(8 << 20, 256 * 1024, 1 << 20, 0);
  private static final int ROLLBACK_ID = 5;

  private final List<String> outcomes = new ArrayList<>();

  /** Ten entries of term 1, and ten of that term, whose seconds are later by that offset. */
  private static Oplog branch(int offset, long term) throws IOException {
    Oplog log = Oplog.open(new MemoryDisk(), SETTINGS, OpTime.NULL);
    for (int i = 1; i <= 20; i++) {
      log.append(i <= 10 ? OpTime.of(i, 1, 1) : OpTime.of(offset + i, 1, term), new byte[8]);
    }
    log.commit();
    return log;
  }

  private void compareWithASourceWhoseRollbackIdBecomes(int laterId) throws IOException {
    Source source = new Source(branch(100, 2), laterId);
    DirectPeers peers = new DirectPeers();
    peers.add(source);
    Oplog own = branch(0, 1);
    PeerCalls calls = new PeerCalls(peers.of(source), Runnable::run);
    new OplogComparison(
            calls, own, new Divergence.Own(own.last(), own.first()), source.address(), this)
        .begin();
    peers.settle();
  }

  @Test
  void theNewestCommonEntryIsFound() throws IOException {
    compareWithASourceWhoseRollbackIdBecomes(ROLLBACK_ID);

    assertThat(outcomes).containsExactly("ROLL_BACK " + OpTime.of(10, 1, 1));
  }

  /** A member that has begun anew on an empty disk may have a lower id. */
  @ParameterizedTest
  @ValueSource(ints = {ROLLBACK_ID + 1, 1})
  void aRollbackOfTheSourceEndsTheSearch(int laterId) throws IOException {
    compareWithASourceWhoseRollbackIdBecomes(laterId);

    assertThat(outcomes).containsExactly("it has rolled back meanwhile");
  }

  @Override
  public void decided(Divergence.Verdict verdict, OpTime common, OplogQuery.Answer source) {
    outcomes.add(verdict + " " + common);
  }

  @Override
  public void failed(String why) {
    outcomes.add(why);
  }

  /** Gives its first answer with {@link #ROLLBACK_ID}, and the others with the later id. */
  private static final class Source implements DirectPeers.Party {
    private final SteppedThreads threads = new SteppedThreads(new ManualClock());
    private final Oplog log;
    private final int laterId;
    private int rollbackId = ROLLBACK_ID;

    Source(Oplog log, int laterId) {
      this.log = log;
      this.laterId = laterId;
    }

    @Override
    public HostPort address() {
      return PlaneScene.host(0);
    }

    @Override
    public SteppedThreads threads() {
      return threads;
    }

    @Override
    public boolean isUp() {
      return true;
    }

    @Override
    public void dispatch(Doc command, ReplySink sink) {
      try {
        sink.reply(
            OplogQuery.answer(log, OplogQuery.asked(command), rollbackId).put("ok", 1).build());
        rollbackId = laterId;
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }

    @Override
    public StreamListener accept(Doc opening, PeerStream stream) {
      throw new AssertionError("a comparison opens no stream");
    }
  }
}
