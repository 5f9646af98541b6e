// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.session;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.write.Transaction;
import io.tapdb.engine.write.TransactionEnd;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.Workers;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/** The transactions of sessions on this node, and how the last one of each ended. Thread-safe. */
public final class OpenTransactions {
  private static final int LOG_SLOW = 51_802;

  final NodeData data;
  final Parameters parameters;
  final NodeClock clock;
  final Workers workers;
  final NodeLog log;
  final ObjLongConsumer<SessionId> closeCursors;
  private final Map<SessionId, SessionTransaction> sessions = new ConcurrentHashMap<>();
  private final TransactionCounters counters = new TransactionCounters();

  /**
   * Begins without transactions.
   *
   * @param closeCursors closes the cursors of a session's transactions up to that number
   */
  public OpenTransactions(
      NodeData data,
      Parameters parameters,
      NodeClock clock,
      Workers workers,
      NodeLog log,
      ObjLongConsumer<SessionId> closeCursors) {
    this.data = data;
    this.parameters = parameters;
    this.clock = clock;
    this.workers = workers;
    this.log = log;
    this.closeCursors = closeCursors;
  }

  /** How one request uses its transaction. */
  public TransactionUse use(TransactionFields fields) {
    return new TransactionUse(this, fields);
  }

  /** Runs a short action on what is known of a session, which is not forgotten meanwhile. */
  void withSession(SessionId session, Consumer<SessionTransaction> action) {
    sessions.compute(
        session,
        (id, known) -> {
          SessionTransaction found = known == null ? new SessionTransaction(id) : known;
          action.accept(found);
          return found;
        });
  }

  /** Ends the transaction of a session if it is older than a write that the session begins. */
  public void supersede(SessionId session, long number) {
    SessionTransaction found = sessions.get(session);
    Transaction open = found == null ? null : found.open();
    if (open != null && open.number() < number) {
      end(open, TransactionEnd.SESSION);
    }
  }

  /** Ends the open transactions of those sessions, and forgets what is known of others. */
  public void endOf(Predicate<SessionId> ended) {
    sessions.keySet().stream().filter(ended).forEach(this::endOf);
  }

  /** The same for one session. */
  public void endOf(SessionId session) {
    SessionTransaction newest = sessions.get(session);
    Transaction open = newest == null ? null : newest.open();
    if (open != null) {
      end(open, TransactionEnd.SESSION);
    }
    sessions.computeIfPresent(
        session, (id, now) -> now.isActive() || now.open() != null ? now : null);
  }

  void end(Transaction open, TransactionEnd how) {
    // while the data are closed, all have been ended already
    data.use(() -> data.engine().transactions().end(open, how));
  }

  /** The newest transaction of a session, or null. */
  public SessionTransaction of(SessionId session) {
    return sessions.get(session);
  }

  /** The newest transaction of each session that has had one. */
  public Collection<SessionTransaction> all() {
    return sessions.values();
  }

  public TransactionCounters counters() {
    return counters;
  }

  /** Called on any thread when a transaction has ended. */
  void ended(SessionTransaction of, long number, TransactionEnd how) {
    counters.ended(how);
    logIfSlow(of, how);
    if (how != TransactionEnd.COMMITTED) {
      of.aborted(number);
    }
    of.ended(number);
    if (of.hasCursors()) {
      // by then the next transaction of the session may have cursors too
      workers.execute(() -> closeCursors.accept(of.session(), number));
    }
  }

  private void logIfSlow(SessionTransaction of, TransactionEnd how) {
    Transaction ended = of.open();
    SessionTransaction.Account account = of.account();
    long now = clock.nanos();
    long openMillis = (now - account.begunNanos()) / 1_000_000;
    if (ended == null || openMillis < parameters.slowOpThresholdMs.get()) {
      return;
    }
    long activeNanos =
        account.activeNanos() + (account.enteredNanos() == 0 ? 0 : now - account.enteredNanos());
    log.info(
        NodeLog.Component.TXN,
        LOG_SLOW,
        "transaction",
        new DocWriter(256)
            .open("parameters")
            .put("lsid", ended.session().lsid())
            .put("txnNumber", ended.number())
            .put("autocommit", false)
            .close()
            .putTimestamp("readTimestamp", ended.timestamp())
            .put("terminationCause", how == TransactionEnd.COMMITTED ? "committed" : "aborted")
            .put("reason", how.shown())
            .put("operations", ended.operations())
            .put("oplogBytes", ended.bytes())
            .put("timeActiveMicros", activeNanos / 1000)
            .put("durationMillis", openMillis));
  }
}
