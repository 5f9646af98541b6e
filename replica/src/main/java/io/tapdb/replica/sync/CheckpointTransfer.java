// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.HostPort;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.engine.store.StableStoreImport;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.port.NodeClock;
import java.io.IOException;
import java.util.List;

/**
 * Takes a {@link CopyRun} and then a {@link SearchCopy} through outages of its source, and finds
 * out why it has failed or how far the source's oplog reaches. Confined to the {@link SyncLoop}.
 */
final class CheckpointTransfer implements CopyRun.Listener, SearchCopy.Listener {
  private static final int ANSWER_TRIES = 6;
  private static final long PAUSE_MILLIS = 1000;
  private static final long DISK_PAUSE_MILLIS = 5000;
  private static final long VERIFY_MILLIS = 60_000;

  /** Why a transfer has ended without a copy. */
  enum Failure {
    /** The source no longer has the checkpoint. */
    GONE,
    /** The source has not answered for too long. */
    SILENT,
    /** A file is damaged at the source, or has arrived so. */
    DAMAGED,
    /** Another attempt may continue the copy. */
    INTERRUPTED
  }

  /** Is told once how an attempt has ended. */
  interface Ending {
    Ending UNHEARD =
        new Ending() {
          @Override
          public void arrived(OpTime end) {}

          @Override
          public void failed(Failure how, String why) {}
        };

    /** The copy is verified, and the oplog of the source was durable up to that entry. */
    void arrived(OpTime end);

    void failed(Failure how, String why);
  }

  private final SyncLoop loop;
  private final NodeClock clock;
  private final InitialSyncReports reports;
  private final CopyRun run;
  private final SearchCopy search;
  private final StableStoreImport target;
  private final SourceOutage outage;
  private Ending ending;
  private boolean left;

  CheckpointTransfer(
      SyncRepairContext context,
      SyncLoop loop,
      InitialSyncReports reports,
      CopyRun run,
      StableStoreImport target) {
    this.loop = loop;
    this.clock = context.ports().clock();
    this.reports = reports;
    this.run = run;
    this.search = new SearchCopy(context, loop.calls(), run, this);
    this.target = target;
    long timeout = context.parameters().initialSyncTransientErrorRetryPeriodSeconds.get();
    this.outage = new SourceOutage(clock.nanos(), timeout * 1_000_000_000L);
  }

  CopyRun run() {
    return run;
  }

  SearchCopy search() {
    return search;
  }

  private void report() {
    reports.copied(run.progress().plus(search.progress()), outage);
  }

  /** Requests nothing more. */
  void stop() {
    run.stop();
    search.discard();
  }

  /** Whether another attempt with that source can go on where the last one has ended. */
  boolean continues(HostPort source) {
    return !left && run.source().equals(source);
  }

  /** Begins or continues. */
  void attempt(Ending then) {
    ending = then;
    go();
  }

  private void go() {
    if (!loop.isStopped() && !left) {
      report();
      run.go(this);
    }
  }

  /**
   * Gives the checkpoint back. The copied files stay, because the next source may have the same.
   */
  void leave() {
    if (!left) {
      left = true;
      stop();
      loop.release(run.source(), run.opened().id());
    }
  }

  /** Leaves, and tells nothing more about the attempt. */
  void cancel() {
    ending = Ending.UNHEARD;
    leave();
  }

  @Override
  public void received(int bytes) {
    reports.received(bytes);
  }

  @Override
  public void moved() {
    outage.ended(clock.nanos());
    report();
  }

  @Override
  public void copied() {
    search.go();
  }

  @Override
  public void interrupted(String reason) {
    broken(CopyRun.Break.SILENCE, reason);
  }

  @Override
  public void searchCopied() {
    report();
    askForEnd(ANSWER_TRIES);
  }

  /** Drops a file that has arrived damaged, and has the source look at its own. */
  @Override
  public void unsound(IOException why) {
    leave();
    if (!(why instanceof DamagedFileException file)) {
      failOfDisk("the copy cannot be read: " + why.getMessage());
      return;
    }
    try {
      target.keep(file.file(), 0);
    } catch (IOException refused) {
      // the next attempt compares it with that of its source, and verifies it again
    }
    loop.calls()
        .ask(
            run.source(),
            CheckpointRequests.verify(file.file()),
            VERIFY_MILLIS,
            sound -> ending.failed(Failure.DAMAGED, SourceDamage.explain(file, null)),
            answer -> ending.failed(Failure.DAMAGED, SourceDamage.explain(file, answer)));
  }

  @Override
  public void broken(CopyRun.Break why, String reason) {
    report();
    switch (why) {
      case GONE -> {
        left = true;
        stop();
        ending.failed(Failure.GONE, reason);
      }
      case SILENCE -> {
        if (outage.isTooLong(clock.nanos())) {
          ending.failed(Failure.SILENT, reason);
        } else {
          loop.after(PAUSE_MILLIS, this::go);
        }
      }
      case DAMAGED -> ending.failed(Failure.DAMAGED, reason);
      case DISK -> failOfDisk(reason);
    }
  }

  private void failOfDisk(String why) {
    loop.after(DISK_PAUSE_MILLIS, () -> ending.failed(Failure.INTERRUPTED, why));
  }

  /**
   * Asks for the end of the source's oplog. Until this member has reached it, its data may be older
   * than what clients have already read here. Entries that are not durable at the source do not
   * count, because they may be lost.
   */
  private void askForEnd(int tries) {
    loop.calls()
        .ask(
            run.source(),
            OplogQuery.of(List.of()),
            SyncLoop.ANSWER_MILLIS,
            reply -> ending.arrived(OplogQuery.Answer.read(reply).durable()),
            failure -> {
              if (tries > 1) {
                loop.after(PAUSE_MILLIS, () -> askForEnd(tries - 1));
              } else {
                ending.failed(Failure.INTERRUPTED, failure.reason());
              }
            });
  }
}
