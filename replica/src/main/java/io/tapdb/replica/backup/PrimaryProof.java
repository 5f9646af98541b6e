// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.backup;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.config.SetTimeouts;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.node.NodeContext;
import io.tapdb.replica.port.SetView;

/**
 * Shows that a primary had no successor when a backup began, whose writes the backup would lack.
 *
 * <p>It writes a no-op and waits until that is committed. A primary that has only an arbiter left
 * commits nothing; it must outlast the election timeout instead, which one that is cut off does
 * not. Used by one thread at a time.
 */
final class PrimaryProof implements WriteListener<OpTime> {
  private static final Doc MESSAGE = new DocWriter().put("msg", "backup").build();

  private final NodeContext node;
  private long term = -1;
  private long waitedMillis;
  private volatile OpTime written;

  PrimaryProof(NodeContext node) {
    this.node = node;
  }

  /**
   * Whether the proof is complete; the first call in a term begins it.
   *
   * @param pauseMillis the pause between two calls. No clock is read, because a process that was
   *     frozen has not had the time to step down
   */
  boolean holds(OpTime committed, long pauseMillis) {
    SetView view = node.member().view();
    SetConfig config = view.config().orElse(null);
    if (config == null || config.voterCount() == 1) {
      return true;
    }
    if (term != view.term()) {
      term = view.term();
      waitedMillis = 0;
      node.engine().role().writeNoop(MESSAGE, this);
    }
    waitedMillis += pauseMillis;
    OpTime noop = written;
    SetTimeouts timeouts = config.settings().timeouts();
    return (noop != null && noop.term() == term && !noop.isAfter(committed))
        || waitedMillis
            > (long) timeouts.electionTimeoutMillis() + timeouts.heartbeatIntervalMillis();
  }

  @Override
  public void committed(OpTime entry, OpTime at) {
    written = entry;
  }

  /** With a full disk, say, the election timeout decides. */
  @Override
  public void failed(RuntimeException failure) {
    if (!(failure instanceof TapdbException)) {
      throw failure;
    }
  }
}
