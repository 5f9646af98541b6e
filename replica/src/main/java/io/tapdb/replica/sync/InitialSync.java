// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.ErrorCode;
import io.tapdb.election.config.HostPort;
import io.tapdb.engine.store.StableStoreImport;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.Replacement;
import io.tapdb.replica.fitness.Repair;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Initial sync: copies the files of another member's stable store, as of one majority-committed
 * entry, from which the oplog then continues.
 *
 * <p>From the first step to the last, a persistent marker says that the data are incomplete. The
 * copy is written next to the old store until it is complete. Then the data are closed, the oplog
 * is restarted with that one entry, and the copy replaces the store. After an earlier crash, the
 * existing files are compared with those of the source and only what differs is copied; the same
 * applies after a change of source.
 *
 * <p>Confined to its own executor.
 */
public final class InitialSync implements Recopying {
  private static final long OPEN_MILLIS = 5000;
  private static final long MAX_OPEN_MILLIS = 60_000;
  private static final long FROM_START_NANOS = 5_000_000_000L;

  private static final int CHUNK_BYTES = 2 << 20;
  private static final String USUAL_ADVICE = "Check the connection and the free disk space";
  private static final String DAMAGE_ADVICE =
      "If the source is damaged, bring a member with intact data into the set, or restore a backup"
          + " if there is none";

  private final SyncRepairContext context;
  private final int chunkBytes;
  private final SyncLoop loop;
  private final InitialSyncReports reports;
  private final InitialSyncMarker marker;
  private volatile OpTime readableFrom;
  private volatile HostPort begunFrom;
  private StableStoreImport target;
  private CheckpointTransfer transfer;

  /** Null unless the copy replaces damaged data. */
  private Repair healing;

  /** Is told how the attempt ends; null unless files are being transferred. */
  private Consumer<Outcome> transferring;

  private SourceOplogHold held;
  private long openMillis = OPEN_MILLIS;
  private volatile long fromStartUntil;

  public InitialSync(SyncRepairContext context) {
    this(context, CHUNK_BYTES);
  }

  InitialSync(SyncRepairContext context, int chunkBytes) {
    this.context = context;
    this.chunkBytes = chunkBytes;
    this.loop = new SyncLoop(context.ports());
    this.reports = new InitialSyncReports(context);
    this.marker = new InitialSyncMarker(context.files());
    this.fromStartUntil = context.ports().clock().nanos() - 1;
    this.readableFrom = context.data().catchingUpTo();
    this.begunFrom = isNeeded() ? marker.source().orElse(null) : null;
  }

  /** Whether an initial sync is necessary before this member can replicate. */
  public boolean isNeeded() {
    if (context.data().oplog().isEmpty()) {
      // the source may drop its first entries, so its answer does not hold for long
      return now() - fromStartUntil > 0;
    }
    return !context.data().isComplete();
  }

  private long now() {
    return context.ports().clock().nanos();
  }

  @Override
  public Optional<HostPort> resumeSource() {
    return Optional.ofNullable(begunFrom);
  }

  @Override
  public InitialSyncStatus copyStatus() {
    return reports.status();
  }

  @Override
  public OpTime readableFrom() {
    return readableFrom;
  }

  @Override
  public void begin(HostPort source, Consumer<Outcome> done) {
    loop.execute(
        () -> {
          healing = null;
          start(source, done);
        });
  }

  @Override
  public void heal(Repair repair, Consumer<Outcome> done) {
    loop.execute(
        () -> {
          healing = repair;
          if (repair.replacesStore()) {
            start(repair.source().host(), outcome -> attemptEnded(outcome, done));
          } else {
            restartLog(done);
          }
        });
  }

  /** Keeps the store; ordinary replication then fetches the entries after it. */
  private void restartLog(Consumer<Outcome> done) {
    OpTime at = context.data().engine().flushed();
    Consumer<OpTime> restarted =
        until -> {
          readableFrom = until;
          done.accept(Outcome.DONE);
        };
    loop.calls()
        .ask(
            healing.source().host(),
            CheckpointRequests.entry(at),
            SyncLoop.ANSWER_MILLIS,
            reply -> {
              byte[] entry = CheckpointRequests.content(reply);
              CopyInstallation installation = new CopyInstallation(context, marker, healing);
              if (entry == null || loop.isStopped() || installation.lacksRoomForLog(at)) {
                done.accept(Outcome.TRY_ANOTHER);
              } else {
                installation.restartLog(at, entry, restarted);
              }
            },
            failure -> done.accept(Outcome.TRY_ANOTHER));
  }

  @Override
  public void interrupt(String why) {
    loop.execute(
        () -> {
          Consumer<Outcome> done = transferring;
          if (healing != null && done != null) {
            transferring = null;
            transfer.cancel();
            tryAnother(why, done);
          }
        });
  }

  @Override
  public void dropUnfinished() {
    loop.execute(
        () -> {
          if (healing == null || target == null || loop.isStopped()) {
            return;
          }
          try {
            target.close();
          } catch (IOException stays) {
            // that costs only room, and a later copy verifies what it finds
          }
          target = null;
        });
  }

  @Override
  public void discard(Consumer<Outcome> done) {
    context
        .data()
        .install(
            context.interrupt(),
            new Replacement(true, true, OpTime.NULL),
            log -> context.ports().stores().discardStore(),
            () -> done.accept(Outcome.DONE));
  }

  /** After a failed attempt the old data are used again, so nothing of it is continued. */
  private void attemptEnded(Outcome outcome, Consumer<Outcome> done) {
    if (outcome != Outcome.DONE) {
      leave();
      begunFrom = null;
      reports.notNeeded();
    }
    done.accept(outcome);
  }

  /** Damaged data stay usable until a copy replaces them, also after a restart. */
  private void markIncomplete(HostPort source, long checkpoint) {
    if (healing == null) {
      marker.copyBegins(source, checkpoint);
    }
  }

  private void start(HostPort source, Consumer<Outcome> done) {
    if (loop.isStopped()) {
      return;
    }
    reports.begins(source);
    if (held != null) {
      held.stop();
      held = null;
    }
    if (transfer != null && transfer.continues(source)) {
      copy(source, done);
      return;
    }
    leave();
    long again = marker.checkpointOf(source);
    markIncomplete(source, again);
    try {
      if (target == null) {
        target = context.data().beginImport();
      }
    } catch (IOException refused) {
      failed("an initial sync cannot start: " + refused.getMessage(), done);
      return;
    }
    List<String> formats =
        healing == null && marker.entryToReach().equals(OpTime.NULL)
            ? target.formats()
            : CheckpointRequests.onlyFiles(target.formats());
    loop.calls()
        .ask(
            source,
            CheckpointRequests.open(formats, context.data().levels().supported(), again),
            openMillis,
            reply -> {
              openMillis = OPEN_MILLIS;
              context.data().levels().raiseData(CheckpointRequests.level(reply));
              OpTime logOnly = CheckpointRequests.logOnly(reply);
              if (logOnly == null) {
                opened(source, CheckpointRequests.Opened.read(reply), done);
              } else {
                followFromStart(logOnly, done);
              }
            },
            failure -> notOpened(source, failure, done));
  }

  private void leave() {
    if (transfer != null) {
      transfer.leave();
      transfer = null;
    }
  }

  /**
   * A source that has no data yet or is busy does not count as a failed attempt. A source that does
   * not answer may need longer to flush: it gets more time with the next request.
   */
  private void notOpened(HostPort source, PeerCalls.Failure failure, Consumer<Outcome> done) {
    boolean silent = failure.code() == 0;
    if (silent) {
      openMillis = Math.min(openMillis * 2, MAX_OPEN_MILLIS);
    }
    if (SourceDamage.isReportedBy(failure)) {
      damaged(source, failure.reason(), done);
    } else if (silent
        || failure.code() == ErrorCode.NOT_YET_INITIALIZED.code()
        || failure.code() == ErrorCode.RESOURCE_EXHAUSTED.code()) {
      tryAnother(failure.reason(), done);
    } else {
      failed(failure.reason(), done);
    }
  }

  private void tryAnother(String why, Consumer<Outcome> done) {
    begunFrom = null;
    reports.notBegun(why);
    done.accept(Outcome.TRY_ANOTHER);
  }

  /** The source's oplog begins with the first write, so replicating it is sufficient. */
  private void followFromStart(OpTime last, Consumer<Outcome> done) {
    boolean empty =
        context.data().oplog().isEmpty() && context.data().engine().flushed().equals(OpTime.NULL);
    if (!empty || healing != null) {
      failed("the source has nothing on disk that could replace the data here", done);
      return;
    }
    try {
      target.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    target = null;
    marker.clear();
    context.data().acceptEmpty();
    fromStartUntil = now() + FROM_START_NANOS;
    readableFrom = last;
    begunFrom = null;
    reports.notNeeded();
    done.accept(Outcome.DONE);
  }

  private void opened(HostPort source, CheckpointRequests.Opened opened, Consumer<Outcome> done) {
    CopyInstallation installation = new CopyInstallation(context, marker, healing);
    String objection =
        installation.forgets(opened)
            ? "its data on disk are older than the oplog of this member"
            : installation.lackOfRoom(opened.bytes());
    if (!objection.isEmpty()) {
      loop.release(source, opened.id());
      tryAnother(objection, done);
      return;
    }
    markIncomplete(source, opened.id());
    try {
      CopyRun run = new CopyRun(context, loop, source, opened, target, chunkBytes);
      transfer = new CheckpointTransfer(context, loop, reports, run, target);
    } catch (IOException refused) {
      failed("the copy cannot be written: " + refused.getMessage(), done);
      return;
    }
    begunFrom = source;
    reports.opened(opened);
    copy(source, done);
  }

  private void copy(HostPort source, Consumer<Outcome> done) {
    transferring = done;
    transfer.attempt(
        new CheckpointTransfer.Ending() {
          @Override
          public void arrived(OpTime end) {
            transferring = null;
            putInPlace(end, done);
          }

          @Override
          public void failed(CheckpointTransfer.Failure how, String why) {
            transferring = null;
            brokeOff(source, how, why, done);
          }
        });
  }

  private void brokeOff(
      HostPort source, CheckpointTransfer.Failure how, String why, Consumer<Outcome> done) {
    switch (how) {
      case GONE -> {
        // the source makes another, of which unchanged parts need not be copied again
        if (reports.attemptFailed(why)) {
          start(source, done);
        } else {
          giveUp(why, USUAL_ADVICE, done);
        }
      }
      case SILENT -> {
        begunFrom = null;
        failed(why, done);
      }
      case DAMAGED -> damaged(source, why, done);
      case INTERRUPTED -> failed(why, done);
    }
  }

  private void damaged(HostPort source, String why, Consumer<Outcome> done) {
    leave();
    begunFrom = null;
    failed(source + " cannot be copied: " + why, DAMAGE_ADVICE, done);
  }

  private void putInPlace(OpTime until, Consumer<Outcome> done) {
    if (loop.isStopped()) {
      return;
    }
    CopyRun run = transfer.run();
    CopyInstallation installation = new CopyInstallation(context, marker, healing);
    if (installation.forgets(run.opened())) {
      leave();
      tryAnother("the oplog of this member no longer reaches back to the copy", done);
      return;
    }
    if (installation.lacksRoomForLog(run.opened().at())) {
      leave();
      begunFrom = null;
      failed("the disk has no room for a new oplog", done);
      return;
    }
    installation.run(
        run.source(),
        run.opened(),
        target,
        transfer.search().take(),
        until,
        readable -> loop.execute(() -> inPlace(run, readable, done)));
  }

  private void inPlace(CopyRun run, OpTime until, Consumer<Outcome> done) {
    if (!context.data().isComplete() && !context.data().damageState().isLost()) {
      throw new IllegalStateException(
          "the data are incomplete although everything has been copied");
    }
    target = null;
    begunFrom = null;
    readableFrom = until;
    reports.inPlace(run.opened().at(), until);
    if (marker.entryToReach().equals(OpTime.NULL)) {
      marker.clear();
    }
    held = new SourceOplogHold(context, loop, loop.calls(), run);
    held.releaseAfter(until, this::caughtUp);
    transfer = null;
    done.accept(Outcome.DONE);
  }

  private void caughtUp() {
    held = null;
    reports.ended();
    forgetMarker();
  }

  @Override
  public void onReadable() {
    loop.execute(this::forgetMarker);
  }

  /**
   * Without the marker this member votes normally again, and does not start another initial sync.
   */
  private void forgetMarker() {
    if (target != null) {
      return;
    }
    OpTime owed = marker.entryToReach();
    if (!owed.isAfter(context.data().oplog().durable())) {
      marker.clear();
    } else if (!owed.isAfter(context.data().oplog().last())) {
      context.data().waiters().await(owed, () -> loop.execute(this::forgetMarker));
    }
  }

  private void failed(String why, Consumer<Outcome> done) {
    failed(why, USUAL_ADVICE, done);
  }

  private void failed(String why, String advice, Consumer<Outcome> done) {
    if (loop.isStopped()) {
      return;
    }
    if (reports.attemptFailed(why)) {
      done.accept(Outcome.TRY_ANOTHER);
    } else {
      giveUp(why, advice, done);
    }
  }

  private void giveUp(String why, String advice, Consumer<Outcome> done) {
    if (healing != null) {
      done.accept(Outcome.TRY_ANOTHER);
      return;
    }
    context
        .ports()
        .onFault()
        .accept(
            new InitialSyncFailedException(
                "initial sync failed in "
                    + reports.status().maxAttempts()
                    + " attempts, the last time because "
                    + why
                    + ". "
                    + advice
                    + ", then start this member again: it continues with what has been copied"));
    done.accept(Outcome.HOPELESS);
  }

  @Override
  public void stop() {
    loop.stop();
    loop.execute(
        () -> {
          if (transfer != null) {
            transfer.stop();
          }
        });
  }
}
