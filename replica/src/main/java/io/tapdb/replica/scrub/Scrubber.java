// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.scrub;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.data.ScrubPass;
import io.tapdb.replica.data.ScrubRecord;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.periodic.PeriodicTask;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs the passes that a {@link ScrubSchedule} asks for, as short steps on the workers. While it
 * has nothing to do and no interval, it sets no timer. Thread-safe.
 */
public final class Scrubber {
  private static final int LOG_ENDED = 7310961;
  private static final int LOG_FAILED = 7310962;

  /** So often it looks at the wall clock, which may jump, and repeats a step that has failed. */
  private static final long LOOK_MILLIS = 60_000;

  private static final long REOPEN_MILLIS = 1000;
  private static final long VERDICT_MILLIS = 100;
  private static final long SAVE_MILLIS = 30_000;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final NodePorts ports;
  private final Parameters parameters;
  private final NodeFiles files;
  private final Rereader rereader;
  private final ScrubRecord record;
  private final long startNanos;
  private final PeriodicTask steps;
  private volatile long pauseMillis;

  /** Whether a step uses the open files, so that {@link #stop} has to leave them to it. */
  private boolean stepping;

  /** Changes with each request, so that a step of the pass before is not taken for its own. */
  private long requests;

  // the following fields belong to the one step that runs at a time

  private FileWalk walk;
  private SearchWalk searchWalk;
  private long requestsAtWalk;

  /** Over what was found damaged before the start, so that a restart hides nothing. */
  private FileWalk suspects;

  private long savedAtUptime;

  public Scrubber(NodePorts ports, NodeData data, Parameters parameters) throws IOException {
    this.ports = ports;
    this.parameters = parameters;
    this.files = new NodeFiles(data, WatchedDisk.of(ports.oplogDisk()), ports.stores().mark());
    this.rereader = new Rereader(ports, files);
    this.record = data.scrubs();
    this.steps = PeriodicTask.every(ports.workers(), () -> pauseMillis, this::step);
    this.startNanos = ports.clock().nanos();
  }

  public synchronized void start() {
    rereader.start();
    Set<ScrubPass.FileName> damaged = record.passes().suspects();
    if (!damaged.isEmpty()) {
      suspects = new FileWalk(files, null, damaged::contains);
    }
    parameters.scrubIntervalSecs.onSet(changed -> steps.runNow());
    parameters.scrubMegabytesPerSec.onSet(changed -> steps.runNow());
    steps.startAfter(suspects == null ? waitMillis() : 0);
  }

  /** Begins a pass, in place of any that runs. */
  public synchronized void request() {
    requests++;
    setCurrent(ScrubPass.begin(true, ports.clock().millis()));
    steps.runNow();
  }

  /** Begins no more steps. */
  public synchronized void stop() {
    steps.stop();
    rereader.stop();
    if (!stepping) {
      release();
    }
  }

  /** Notes how far an unfinished pass has come; after {@link #stop}. */
  public void close() {
    if (record.passes().current() != null) {
      record.save();
    }
  }

  private void release() {
    Stream.of(walk, suspects).filter(Objects::nonNull).forEach(FileWalk::rewind);
    if (searchWalk != null) {
      searchWalk.rewind();
    }
  }

  private void step() {
    synchronized (this) {
      if (steps.isStopped()) {
        return;
      }
      stepping = true;
    }
    pauseMillis = tryStep();
    synchronized (this) {
      stepping = false;
      if (steps.isStopped()) {
        release();
      }
    }
  }

  private long tryStep() {
    try {
      return suspects == null ? stepOfPass() : stepOfSuspects();
    } catch (IOException | RuntimeException failed) {
      release();
      ports
          .log()
          .warn(
              NodeLog.Component.STORAGE,
              LOG_FAILED,
              "The search for damage cannot read a file; it tries again in a minute",
              new DocWriter().put("error", failed.toString()));
      return LOOK_MILLIS;
    }
  }

  private long stepOfSuspects() throws IOException {
    long began = ports.clock().nanos();
    Optional<FileWalk.Progress> progress = suspects.step();
    if (suspects.isDone()) {
      suspects = null;
    }
    return pauseAfter(progress, began, true);
  }

  /** Returns the time until the next step. */
  private long stepOfPass() throws IOException {
    ScrubPass pass;
    synchronized (this) {
      long wait = waitMillis();
      if (wait > 0) {
        release();
        return wait;
      }
      pass = beginOrResume();
    }
    long began = ports.clock().nanos();
    Optional<FileWalk.Progress> progress = searchWalk.step();
    progress = progress.isPresent() ? progress : walk.step();
    long pause = pauseAfter(progress, began, pass.requested());
    progress.ifPresent(made -> note(pass, made));
    return pause;
  }

  private ScrubPass beginOrResume() {
    if (record.passes().current() == null) {
      setCurrent(ScrubPass.begin(false, ports.clock().millis()));
    }
    ScrubPass pass = record.passes().current();
    if (walk == null || walk.isDone() || requestsAtWalk != requests) {
      release();
      walk = new FileWalk(files, pass.reached(), any -> true);
      searchWalk = new SearchWalk(files.data());
      requestsAtWalk = requests;
    }
    return pass;
  }

  private void note(ScrubPass before, FileWalk.Progress made) {
    ScrubPass pass = before.plus(made.bytes());
    if (made.finished() != null) {
      pass = pass.after(made.finished(), made.isDamaged());
    }
    synchronized (this) {
      if (requestsAtWalk != requests) {
        return;
      }
      if (walk.isDone()) {
        end(pass.end(ports.clock().millis()));
      } else {
        setCurrent(pass);
      }
    }
    if (walk.isDone() || made.isDamaged() || uptimeMillis() - savedAtUptime >= SAVE_MILLIS) {
      savedAtUptime = uptimeMillis();
      record.save();
    }
  }

  private void end(ScrubPass pass) {
    record.update(new ScrubRecord.Passes(null, pass));
    ports
        .log()
        .info(
            NodeLog.Component.STORAGE,
            LOG_ENDED,
            "Finished a search for damage",
            new DocWriter().copyAll(pass.toDoc()));
  }

  private void setCurrent(ScrubPass pass) {
    record.update(new ScrubRecord.Passes(pass, record.passes().last()));
  }

  private long pauseAfter(
      Optional<FileWalk.Progress> progress, long beganNanos, boolean requested) {
    if (progress.isEmpty()) {
      return REOPEN_MILLIS;
    }
    if (progress.get().waits()) {
      return VERDICT_MILLIS;
    }
    long bytes = progress.get().bytes();
    record.count(bytes);
    return schedule().pauseMillis(bytes, ports.clock().nanos() - beganNanos, requested);
  }

  private long waitMillis() {
    long wait = schedule().waitMillis(record.passes(), ports.clock().millis(), uptimeMillis());
    return wait == ScrubSchedule.NEVER ? PeriodicTask.NEVER : Math.min(wait, LOOK_MILLIS);
  }

  private ScrubSchedule schedule() {
    return new ScrubSchedule(
        parameters.scrubIntervalSecs.get() * 1000, parameters.scrubMegabytesPerSec.get() << 20);
  }

  private long uptimeMillis() {
    return (ports.clock().nanos() - startNanos) / NANOS_PER_MILLI;
  }
}
