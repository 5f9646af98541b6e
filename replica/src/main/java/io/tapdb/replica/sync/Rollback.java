// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.core.Event;
import io.tapdb.election.message.MemberState;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.oplog.Divergence;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.port.NodeLog;
import java.io.UncheckedIOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Rolls a member back to the newest entry that it has in common with its sync source.
 *
 * <p>Nothing on disk has to be undone: the stable store holds only majority-committed data, so the
 * oplog is truncated and the data are reopened. Before that, the rollback id is incremented and the
 * documents that will disappear are written to files. After a crash, either the oplog is still
 * complete and the rollback begins again, or it is truncated and the rollback is done.
 *
 * <p>Confined to its own executor.
 */
public final class Rollback implements SyncRepair {
  private static final int LOG_BEGIN = 7310300;
  private static final int LOG_UNFIT = 7310302;
  private static final long RETRY_MILLIS = 5000;

  private final SyncRepairContext context;
  private final Executor loop;
  private final PeerCalls calls;
  private volatile RollbackCounts counts = RollbackCounts.NONE;
  private volatile OpTime readableFrom = OpTime.NULL;
  private volatile boolean stopped;
  private volatile Consumer<Outcome> waiting;

  public Rollback(SyncRepairContext context) {
    this.context = context;
    Executor serial = context.ports().threads().serial("rollback");
    this.loop = task -> serial.execute(() -> guarded(task));
    this.calls = new PeerCalls(context.ports().peers(), loop);
  }

  @Override
  public RollbackCounts rollbacks() {
    return counts;
  }

  @Override
  public OpTime readableFrom() {
    return readableFrom;
  }

  @Override
  public void begin(HostPort source, Consumer<Outcome> done) {
    if (context.data().damageState().isStuck()) {
      done.accept(Outcome.TRY_ANOTHER);
      return;
    }
    Consumer<Outcome> ended =
        outcome -> {
          context.progress().endRollback();
          done.accept(outcome);
        };
    waiting = ended;
    OpTime last = context.data().oplog().last();
    // from here on the oplog is read from disk
    context.data().waiters().await(last, () -> loop.execute(() -> search(source, last, ended)));
  }

  /** A rollback that meets damage ends before it has changed anything; healing replaces it. */
  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (DamagedDataException | UncheckedIOException failure) {
      context.data().freezeOrStop(failure, Damage.Notice.READ);
      if (context.data().damageState().isFrozen()) {
        waiting.accept(Outcome.TRY_ANOTHER);
      }
    }
  }

  private void search(HostPort source, OpTime last, Consumer<Outcome> done) {
    Divergence.Own own = new Divergence.Own(last, context.data().engine().flushed());
    new OplogComparison(
            calls,
            context.data().oplog(),
            own,
            source,
            new OplogComparison.Listener() {
              @Override
              public void decided(
                  Divergence.Verdict verdict, OpTime common, OplogQuery.Answer answer) {
                Case found = new Case(source, own, common, answer.last(), done);
                if (!stopped) {
                  act(verdict, found);
                }
              }

              @Override
              public void failed(String why) {
                unfit(source, why, done);
              }
            })
        .begin();
  }

  /**
   * The result of the comparison.
   *
   * @param own the last local entry, and the one up to which nothing can be rolled back
   * @param sourceLast the end of the source's oplog when it was first asked
   */
  private record Case(
      HostPort source,
      Divergence.Own own,
      OpTime common,
      OpTime sourceLast,
      Consumer<Outcome> done) {}

  private void act(Divergence.Verdict verdict, Case found) {
    switch (verdict) {
      case FOLLOW -> end(found, OpTime.NULL);
      case SOURCE_BEHIND -> unfit(found.source(), "it is behind this member", found.done());
      case TOO_STALE ->
          unfit(
              found.source(),
              "it no longer has the entries that this member needs next",
              found.done());
      case ROLL_BACK -> goBack(found);
      case REFUSE ->
          refuse(
              RollbackRefusals.belowBase(
                  found.own().kept(), found.own().last(), found.source().toString()),
              found);
      case SEARCH -> throw new IllegalStateException("a search that ends with another one");
    }
  }

  private void unfit(HostPort source, String why, Consumer<Outcome> done) {
    info(
        LOG_UNFIT,
        "A member cannot be used as sync source; trying others",
        new DocWriter().put("syncSource", source.toString()).put("reason", why));
    done.accept(Outcome.TRY_ANOTHER);
  }

  private void refuse(IllegalStateException why, Case found) {
    if (Divergence.mayBeAbandoned(found.sourceLast(), context.progress().term())) {
      unfit(found.source(), "its oplog has diverged, and ends in an earlier term", found.done());
      return;
    }
    giveUp(why, found);
  }

  private void giveUp(IllegalStateException why, Case found) {
    context.ports().onFault().accept(why);
    found.done().accept(Outcome.HOPELESS);
  }

  private void goBack(Case found) {
    OpTime committed = context.progress().beginRollback();
    Oplog log = context.data().oplog();
    if (!log.last().equals(found.own().last())) {
      throw new IllegalStateException("the oplog was written to during a rollback");
    }
    if (committed.isAfter(found.common())) {
      // the commit point advanced while the oplogs were compared, or the set was forced back to an
      // older state
      refuse(RollbackRefusals.committed(found.common(), committed), found);
      return;
    }
    context.events().report(new Event.DataStateChanged(MemberState.ROLLBACK, false));
    info(
        LOG_BEGIN,
        "Rolling back: the last entries of this member are not part of its set's history",
        new DocWriter()
            .put("commonPoint", found.common().toString())
            .put("lastEntry", found.own().last().toString())
            .put("syncSource", found.source().toString()));
    RollbackRun undoing = new RollbackRun(context, found.common());
    IllegalStateException tooMuch = undoing.look();
    if (tooMuch != null) {
      giveUp(tooMuch, found);
      return;
    }
    if (undoing.savesDocuments()) {
      new UnappliedEntries(
              context.data(), loop, context.ports().onFault(), () -> undo(undoing, found))
          .apply();
    } else {
      undo(undoing, found);
    }
  }

  private void undo(RollbackRun undoing, Case found) {
    if (stopped) {
      return;
    }
    if (context.data().damageState().isFrozen()) {
      found.done().accept(Outcome.TRY_ANOTHER);
    } else if (!undoing.run(() -> loop.execute(() -> undone(undoing, found)))) {
      context
          .ports()
          .workers()
          .reserve()
          .schedule(RETRY_MILLIS, () -> loop.execute(() -> undo(undoing, found)));
    }
  }

  private void undone(RollbackRun undoing, Case found) {
    counts = counts.plus(undoing.entries(), undoing.documents());
    undoing.summarize();
    context.events().report(new Event.DataStateChanged(MemberState.RECOVERING, false));
    end(found, found.sourceLast());
  }

  private void end(Case found, OpTime from) {
    readableFrom = from;
    found.done().accept(Outcome.DONE);
  }

  private void info(int id, String message, DocWriter facts) {
    context.ports().log().info(NodeLog.Component.ROLLBACK, id, message, facts);
  }

  @Override
  public void stop() {
    stopped = true;
  }
}
