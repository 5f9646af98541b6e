// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.engine.store.StableStoreImport;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.Workers;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * Copies the files of one checkpoint from a source into a {@link StableStoreImport}. Files from an
 * earlier attempt are compared first. Then several chunks are requested at a time; each is
 * verified, and requested again if it does not arrive. An interrupted run can resume where it
 * stopped. Confined to one executor.
 */
final class CopyRun {
  private static final int TRIES = 5;
  private static final long ANSWER_MILLIS = 30_000;
  private static final long FIRST_PAUSE_MILLIS = 250;

  /** Receives the progress and the outcome of a run. */
  interface Listener {
    /** A chunk has arrived, perhaps too late or damaged. */
    void received(int bytes);

    /** More has been copied. */
    void moved();

    /** All files are complete, and agree with the checksums in them. */
    void copied();

    /** A complete file does not, or cannot be read back: this run cannot resume. */
    void unsound(IOException why);

    /** The run was interrupted; it can resume unless the cause says otherwise. */
    void broken(Break why, String reason);
  }

  /** Why a run was interrupted. */
  enum Break {
    /** The source does not answer properly. */
    SILENCE,
    /** The source has released the checkpoint: this run cannot resume. */
    GONE,
    /** The source has found damage in its store: this run cannot resume. */
    DAMAGED,
    /** The data cannot be written here. */
    DISK
  }

  private final PeerCalls calls;
  private final Workers workers;
  private final Executor loop;
  private final HostPort source;
  private final CheckpointRequests.Opened opened;
  private final StableStoreImport target;
  private final NodeClock clock;
  private final CopyWindow window;
  private final CopyCheck check;
  private final FileChecks checks;

  /** The lengths of the files whose verification has not begun. */
  private final Map<String, Long> unverified = new TreeMap<>();

  private IOException unsound;
  private ChunkQueue queue;
  private final Set<ChunkQueue.Chunk> asked = new HashSet<>();
  private Listener listener;
  private long retries;
  private int round;

  /** The last round that has begun to request chunks. */
  private int copyingRound = -1;

  CopyRun(
      SyncRepairContext context,
      Executor loop,
      HostPort source,
      CheckpointRequests.Opened opened,
      StableStoreImport target,
      int chunkBytes)
      throws IOException {
    this.calls = new PeerCalls(context.ports().peers(), loop);
    this.workers = context.ports().workers().reserve();
    this.loop = loop;
    this.source = source;
    this.opened = opened;
    this.target = target;
    this.clock = context.ports().clock();
    this.window = context.copyWindow(source, chunkBytes);
    this.check = new CopyCheck(calls, source, opened, target);
    this.checks = new FileChecks(loop, this::verified);
    for (ChunkQueue.File file : opened.files()) {
      unverified.put(file.name(), file.bytes());
      if (file.bytes() == 0) {
        target.write(file.name(), 0, new byte[0], 0, 0);
      }
    }
  }

  HostPort source() {
    return source;
  }

  CheckpointRequests.Opened opened() {
    return opened;
  }

  InitialSyncStatus.Progress progress() {
    return queue == null
        ? InitialSyncStatus.Progress.checked(opened.files(), check.keptBytes())
        : queue.progress(retries);
  }

  /** Begins, or resumes after an interruption. */
  void go(Listener now) {
    round++;
    listener = now;
    if (queue == null) {
      check.go(new Checked(round));
    } else {
      asked.forEach(queue::giveBack);
      asked.clear();
      goOn();
    }
  }

  /** Everything that was compared successfully need not be requested. */
  private final class Checked implements CopyCheck.Listener {
    private final int mine;

    Checked(int mine) {
      this.mine = mine;
    }

    @Override
    public void moved(String file) {
      if (mine == round) {
        verifyIfComplete(file, check.kept(file));
        listener.moved();
      }
    }

    @Override
    public void checked() {
      if (mine == round) {
        queue = new ChunkQueue(opened.files(), check::kept);
        opened.files().forEach(file -> verifyIfComplete(file.name(), check.kept(file.name())));
        listener.moved();
        goOn();
      }
    }

    @Override
    public void broken(PeerCalls.Failure why) {
      if (mine == round) {
        fail(why);
      }
    }

    @Override
    public void failed(IOException why) {
      if (mine == round) {
        failHere(why);
      }
    }
  }

  /** Stops requesting chunks; those that still arrive are ignored. */
  void stop() {
    round++;
    checks.cancel();
  }

  /** At once, while the page cache has the file. */
  private void verifyIfComplete(String file, long bytes) {
    if (unverified.remove(file, bytes)) {
      try {
        checks.add(target.verify(file), this::noteOutcome);
      } catch (IOException refused) {
        noteOutcome(refused);
      }
    }
  }

  private void noteOutcome(IOException failure) {
    unsound = unsound == null ? failure : unsound;
  }

  private void verified() {
    if (copyingRound == round) {
      goOn();
    }
  }

  private void goOn() {
    copyingRound = round;
    if (unsound != null) {
      stop();
      listener.unsound(unsound);
      return;
    }
    if (queue.isDone() && checks.areDone()) {
      round++;
      listener.copied();
      return;
    }
    while (window.hasRoom(asked)) {
      ChunkQueue.Chunk chunk = queue.poll(window.chunkBytes());
      if (chunk == null) {
        return;
      }
      asked.add(chunk);
      ask(chunk, 1);
    }
  }

  private void ask(ChunkQueue.Chunk chunk, int tries) {
    int mine = round;
    long askedNanos = clock.nanos();
    calls.ask(
        source,
        CheckpointRequests.read(opened.id(), chunk),
        ANSWER_MILLIS,
        reply -> {
          listener.received(chunk.bytes());
          window.arrived(askedNanos, clock.nanos());
          if (mine == round) {
            chunkReceived(chunk, tries, reply);
          }
        },
        failure -> {
          if (mine == round) {
            again(chunk, tries, failure);
          }
        });
  }

  private void chunkReceived(ChunkQueue.Chunk chunk, int tries, Doc reply) {
    byte[] content = CheckpointRequests.content(reply, chunk.bytes());
    if (content == null) {
      again(chunk, tries, new PeerCalls.Failure(0, "a chunk of " + chunk.file() + " is damaged"));
      return;
    }
    asked.remove(chunk);
    IOException refused = write(queue.arrived(chunk, content));
    if (refused != null) {
      failHere(refused);
      return;
    }
    listener.moved();
    goOn();
  }

  /** Writes a chunk; if that fails, it will be requested again. */
  private IOException write(List<ChunkQueue.Arrived> ready) {
    IOException failed = null;
    for (ChunkQueue.Arrived each : ready) {
      ChunkQueue.Chunk chunk = each.chunk();
      try {
        if (failed == null) {
          target.write(chunk.file(), chunk.offset(), each.content(), 0, each.content().length);
          queue.written(chunk);
          verifyIfComplete(chunk.file(), chunk.offset() + chunk.bytes());
        }
      } catch (IOException refused) {
        failed = refused;
      }
      if (failed != null) {
        queue.giveBack(chunk);
      }
    }
    return failed;
  }

  private void again(ChunkQueue.Chunk chunk, int tries, PeerCalls.Failure failure) {
    if (breakOf(failure) != Break.SILENCE || tries == TRIES) {
      fail(failure);
      return;
    }
    retries++;
    int mine = round;
    workers.schedule(
        FIRST_PAUSE_MILLIS << tries,
        () ->
            loop.execute(
                () -> {
                  if (mine == round) {
                    ask(chunk, tries + 1);
                  }
                }));
  }

  private static Break breakOf(PeerCalls.Failure failure) {
    if (SourceDamage.isReportedBy(failure)) {
      return Break.DAMAGED;
    }
    return failure.code() == ErrorCode.CURSOR_NOT_FOUND.code() ? Break.GONE : Break.SILENCE;
  }

  private void fail(PeerCalls.Failure failure) {
    round++;
    listener.broken(breakOf(failure), failure.reason());
  }

  private void failHere(IOException refused) {
    round++;
    listener.broken(Break.DISK, "the copy cannot be written: " + refused.getMessage());
  }
}
