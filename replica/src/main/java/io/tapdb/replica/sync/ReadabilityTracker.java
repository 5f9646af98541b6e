// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.Member;
import io.tapdb.election.core.Event;
import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.port.NodeLog;

/**
 * Tracks whether this member may be read, and reports SECONDARY, RECOVERING or STARTUP2. Confined
 * to one executor.
 */
final class ReadabilityTracker {
  /** How long to wait before a member that could not be used is tried again. */
  static final long UNFIT_MILLIS = 1000;

  private static final long STANDS_NANOS = 10_000_000_000L;
  private static final int LOG_TOO_STALE = 7310062;
  private static final int LOG_GOES_ON = 7310063;
  private static final int LOG_OUTLIVED = 7310334;

  private final PlaneContext context;
  private boolean tooStale;
  private boolean aside;
  private OpTime readableFrom = OpTime.NULL;

  /** The entry that must be applied after an initial sync before this member may vote normally. */
  private OpTime owed = OpTime.NULL;

  /** The number of applied entries when the copy was installed. */
  private long appliedBefore;

  private MemberState meanwhile = MemberState.RECOVERING;
  private OpTime applied = OpTime.NULL;
  private long movedNanos;

  ReadabilityTracker(PlaneContext context) {
    this.context = context;
  }

  /** Reports the state of the data when replication begins. */
  void reportState() {
    MemberState state =
        tooStale || aside
            ? MemberState.RECOVERING
            : isReadable() ? MemberState.SECONDARY : meanwhile;
    if (state == MemberState.SECONDARY) {
      context.metrics().becameSecondary.increment();
    }
    boolean remembers = state == MemberState.SECONDARY && owed.equals(OpTime.NULL);
    context.report(new Event.DataStateChanged(state, tooStale, remembers));
  }

  /**
   * The data were replaced; they may not be read before they are as new as the previous ones.
   *
   * @param until the state of the member until then
   */
  void readableFrom(OpTime opTime, MemberState until) {
    readableFrom = opTime;
    owed = until == MemberState.STARTUP2 ? opTime : OpTime.NULL;
    meanwhile = until;
    appliedBefore = context.metrics().entriesApplied.sum();
    applied = context.oplog().applied();
    movedNanos = context.nowNanos();
  }

  /** Sets whether this member leaves reads to others, because it is damaged. */
  void standAside(boolean isDamaged) {
    aside = isDamaged;
  }

  /** Whether the member is still catching up after an initial sync. */
  boolean isFirst() {
    return !owed.equals(OpTime.NULL);
  }

  private boolean isReadable() {
    return !readableFrom.isAfter(context.oplog().applied());
  }

  /**
   * Whether there has been no progress for some time, perhaps because the entry to reach only
   * existed on a member that is lost. The data are consistent in any case, and the set may need an
   * electable member.
   */
  private boolean isStalled() {
    OpTime now = context.oplog().applied();
    if (!now.equals(applied)) {
      applied = now;
      movedNanos = context.nowNanos();
    }
    return !now.equals(OpTime.NULL) && context.nowNanos() - movedNanos > STANDS_NANOS;
  }

  /** Reports when the data have become readable, or the member may vote normally. */
  void update() {
    if (isFirst()) {
      context.metrics().appliedBehindCopy = context.metrics().entriesApplied.sum() - appliedBefore;
    }
    boolean paid = !owed.equals(OpTime.NULL) && !owed.isAfter(context.oplog().applied());
    if (paid) {
      owed = OpTime.NULL;
      context.setup().initialSync().onReadable();
    }
    boolean readable = !readableFrom.equals(OpTime.NULL) && (isReadable() || isStalled());
    if (readable) {
      readableFrom = OpTime.NULL;
    }
    if (paid || readable) {
      reportState();
    }
  }

  /**
   * The source of an initial sync has dropped the entries after its checkpoint before they were
   * fetched.
   */
  void checkpointEntriesDropped(Member source, SourceMessage.Mismatch what) {
    context
        .nodeLog()
        .warn(
            NodeLog.Component.INITSYNC,
            LOG_OUTLIVED,
            "The oplog of the source no longer reaches back to the data that were copied; they are"
                + " copied again. A larger oplog there would keep what is written meanwhile",
            facts(source, what));
  }

  private DocWriter facts(Member source, SourceMessage.Mismatch what) {
    return new DocWriter()
        .put("lastOpTime", context.oplog().last().toString())
        .put("syncSource", source.host().toString())
        .put("firstOpTimeOfSource", what.first().toString());
  }

  /** A source no longer has the entries that come next; others may have them. */
  void tooStale(Member source, SourceMessage.Mismatch what) {
    if (tooStale) {
      return;
    }
    tooStale = true;
    context
        .nodeLog()
        .error(
            NodeLog.Component.REPL,
            LOG_TOO_STALE,
            "This member is too stale: the oplogs of the others no longer reach back to its last"
                + " entry. It looks for a member with an older oplog; if there is none, run"
                + " resync on it, so that it copies the data again",
            facts(source, what));
    reportState();
  }

  /** A source has the entries that come next. */
  void sourceHasNextEntries() {
    if (tooStale) {
      tooStale = false;
      context
          .nodeLog()
          .info(
              NodeLog.Component.REPL,
              LOG_GOES_ON,
              "A member has the entries that this one needs next; it is no longer too stale");
      reportState();
    }
  }

  /** This member cannot recover without an operator. */
  void giveUp() {
    context.report(new Event.DataStateChanged(MemberState.RECOVERING, true));
  }
}
