// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetTimeouts;
import io.tapdb.election.core.Event;
import io.tapdb.election.message.MemberState;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.port.Workers;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Shared by the parts of one data plane: executors, the view of the set, and parameters. */
final class PlaneContext {
  private static final long SIGN_OF_LIFE_MILLIS = 2000;

  /**
   * The size of the buffer of recent entries. Followers that are not stuck lag by less. Entries in
   * a larger buffer would outlive the young generation of the heap, and copying them in the garbage
   * collector slows writes down.
   */
  private static final long MAX_RECENT_BYTES = 16L << 20;

  private final DataPlaneSetup setup;
  private final Executor replicationExecutor;
  private final Executor applyExecutor;
  private final DataMetrics metrics = new DataMetrics();
  private final LocalOplog oplog;
  private volatile SetView view;
  private int rollbackId;

  PlaneContext(DataPlaneSetup setup) {
    this.setup = setup;
    this.replicationExecutor = setup.ports().threads().serial("replication");
    this.applyExecutor = setup.ports().threads().serial("apply");
    int heapShare = 16;
    long recentBytes = Math.min(MAX_RECENT_BYTES, setup.data().heapBytes() / heapShare);
    this.oplog =
        new LocalOplog(
            setup.data(),
            new RecentEntries(1 << 16, recentBytes),
            setup.progress(),
            metrics,
            setup.ports().clock());
  }

  DataPlaneSetup setup() {
    return setup;
  }

  /** The executor of all decisions. */
  Executor replicationExecutor() {
    return replicationExecutor;
  }

  /** The executor that applies entries, so that fetching continues meanwhile. */
  Executor applyExecutor() {
    return applyExecutor;
  }

  Workers workers() {
    return setup.ports().workers().reserve();
  }

  NodeClock clock() {
    return setup.ports().clock();
  }

  long nowNanos() {
    return setup.ports().clock().nanos();
  }

  NodeLog nodeLog() {
    return setup.ports().log();
  }

  Peers peers() {
    return setup.ports().peers();
  }

  NodeData data() {
    return setup.data();
  }

  LocalOplog oplog() {
    return oplog;
  }

  Progress progress() {
    return setup.progress();
  }

  /** The rollback id of this member when its data were last opened. */
  int rollbackId() {
    return rollbackId;
  }

  /** The data have been reopened. */
  void opened() {
    oplog.opened();
    metrics.entriesUnapplied.reset();
    metrics.bytesUnapplied.reset();
    rollbackId = setup.rollbackId().getAsInt();
  }

  DataMetrics metrics() {
    return metrics;
  }

  Parameters parameters() {
    return setup.parameters();
  }

  /** Measures how long entries take to apply. */
  SlowApplyLog appliedEntries() {
    return new SlowApplyLog(parameters(), clock(), nodeLog(), setup.ports().random(), metrics);
  }

  /** How many entries a second a test allows to be applied. */
  double applyRate() {
    return setup.failPoints().applyRate();
  }

  /** Whether a fail point still keeps a received entry out of the oplog. */
  boolean isHeldBack(RawEntry entry) {
    long delay = setup.failPoints().replicationDelayMillis();
    return delay > 0 && clock().millis() - entry.wallMillis() < delay;
  }

  void report(Event event) {
    setup.events().report(event);
  }

  void fault(Throwable what) {
    setup.ports().onFault().accept(what);
  }

  void updateView(SetView now) {
    view = now;
  }

  /** The view of the set, null before the first one. */
  SetView view() {
    return view;
  }

  /** This member in the configuration; empty if it is in none. */
  Optional<Member> self() {
    SetView seen = view;
    return seen == null ? Optional.empty() : seen.self();
  }

  MemberState state() {
    SetView seen = view;
    return seen == null ? MemberState.STARTUP : seen.state();
  }

  SyncSourceChoice.Settings sourceSettings() {
    return new SyncSourceChoice.Settings(
        parameters().maxSyncSourceLagSecs.get(),
        parameters().changeSyncSourceThresholdMillis.get());
  }

  long delaySecs() {
    return self().map(member -> (long) member.options().secondaryDelaySecs()).orElse(0L);
  }

  /**
   * Whether enough of the received entries has been applied to accept more. Otherwise the oplog of
   * a member that applies slowly would grow without bound, because entries cannot be dropped before
   * they are applied. A delayed member keeps all of them in its oplog.
   */
  boolean canAcceptMore() {
    long max =
        Math.min(DataMetrics.MAX_UNAPPLIED, data().oplog().space().settings().maxBytes() / 4);
    return metrics.bytesUnapplied.sum() <= max || delaySecs() > 0;
  }

  private SetTimeouts timeouts() {
    SetView seen = view;
    return seen == null
        ? SetTimeouts.DEFAULT
        : seen.config().map(known -> known.settings().timeouts()).orElse(SetTimeouts.DEFAULT);
  }

  /** How long a stream may be silent before it is closed. */
  long silenceMillis() {
    return Math.max(timeouts().electionTimeoutMillis(), SIGN_OF_LIFE_MILLIS);
  }

  /** The longest time between two keepalives, for both ends of a stream. */
  long keepaliveMillis() {
    return Math.min(timeouts().electionTimeoutMillis() / 2, SIGN_OF_LIFE_MILLIS);
  }
}
