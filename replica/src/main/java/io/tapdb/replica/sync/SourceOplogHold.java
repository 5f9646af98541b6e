// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.oplog.OpTime;
import java.util.concurrent.Executor;

/**
 * Keeps the source of an initial sync from dropping the oplog entries after its checkpoint until
 * this member has applied them. Confined to one executor.
 */
final class SourceOplogHold {
  private static final long LOOK_MILLIS = 500;
  private static final long KEEP_NANOS = 60_000_000_000L;
  private static final long ANSWER_MILLIS = 10_000;

  private final SyncRepairContext context;
  private final Executor loop;
  private final PeerCalls calls;
  private final CopyRun run;
  private long kept;
  private boolean stopped;

  SourceOplogHold(SyncRepairContext context, Executor loop, PeerCalls calls, CopyRun run) {
    this.context = context;
    this.loop = loop;
    this.calls = calls;
    this.run = run;
    this.kept = context.ports().clock().nanos();
  }

  /** Releases the checkpoint at once; the callback of {@link #releaseAfter} is not called. */
  void stop() {
    stopped = true;
    release();
  }

  private void release() {
    calls.ask(
        run.source(),
        CheckpointRequests.close(run.opened().id()),
        ANSWER_MILLIS,
        reply -> {},
        failure -> {});
  }

  /** Releases the checkpoint when everything up to that entry has been applied. */
  void releaseAfter(OpTime end, Runnable then) {
    if (stopped) {
      return;
    }
    if (!end.isAfter(context.data().engine().published())) {
      release();
      then.run();
      return;
    }
    long now = context.ports().clock().nanos();
    if (now - kept > KEEP_NANOS) {
      kept = now;
      calls.ask(
          run.source(),
          CheckpointRequests.keep(run.opened().id()),
          ANSWER_MILLIS,
          reply -> {},
          failure -> {});
    }
    context
        .ports()
        .workers()
        .reserve()
        .schedule(LOOK_MILLIS, () -> loop.execute(() -> releaseAfter(end, then)));
  }
}
