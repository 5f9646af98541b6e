// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.history;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.data.NoteFile;
import io.tapdb.replica.load.LoadWatch;
import io.tapdb.replica.node.NodeContext;
import io.tapdb.replica.periodic.PeriodicTask;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;

/**
 * The history of one node. Every node notes events, which are rare, so that other members can ask
 * for them. Timers, files and calls begin with {@link #resume} and {@link #keep}. Thread-safe.
 */
public final class History {
  /** The command that reads samples and events. */
  public static final String COMMAND = "getHistory";

  private static final String CLEAN = "clean";

  private final NodeContext node;
  private final Containment contained;
  private final long run;
  private final SampleStore samples;
  private final SetEvents events;
  private final ServedBackups backups;
  private final JobStates jobs = new JobStates();
  private final NoteFile lastRun;
  private final PeriodicTask sampling;
  private final LoadWatch load;
  private final PeriodicTask measuring;
  private volatile boolean kept;

  /** Null until the first sample. */
  private Sampler sampler;

  public History(NodeContext node, NodePorts ports) {
    this.contained = new Containment(ports.log());
    OtherMembers others = new OtherMembers(node, ports.peers(), contained);
    this.node = node;
    this.run = node.clock().millis();
    this.samples = new SampleStore(ports.oplogDisk(), ports.log());
    this.events = new SetEvents(others, node.clock(), new NoteFile("HISTORY_EVENTS", ports));
    this.backups = new ServedBackups(others, ports);
    this.lastRun = new NoteFile("LAST_RUN", ports);
    this.sampling = PeriodicTask.every(node.workers(), SampleStore.INTERVAL_MILLIS, this::sample);
    this.load = new LoadWatch(node);
    this.measuring =
        PeriodicTask.every(
            node.workers(), LoadWatch.INTERVAL_MILLIS, () -> contained.run(load::measure));
  }

  /** Takes a line of the node's log, some of which are events. */
  public void logged(NodeLog.Event line) {
    contained.run(() -> events.logged(line));
  }

  /**
   * Takes over what the previous process has left, notes the start, and begins to watch the load;
   * called once.
   */
  public void resume() {
    contained.run(events::restore);
    Value clean = lastRun.read().get(CLEAN);
    if (clean.isMissing()) {
      events.started(run, "nothing is recorded of an earlier run");
    } else {
      events.started(
          run,
          clean.bool() ? "after a clean shutdown" : "after a crash, a kill or a loss of power");
      lastRun.delete();
    }
    backups.resume();
    measuring.start();
  }

  /** Begins to take samples and to ask other members for events; called once, after resuming. */
  public void keep() {
    kept = true;
    lastRun.write(new DocWriter().put(CLEAN, false).build());
    events.beginAsking();
    MemoryAccount all = node.operations().memory().node();
    all.child("history", SampleStore.BYTES).open().growAnyway(SampleStore.BYTES);
    sampling.runNow();
  }

  private void sample() {
    if (sampler == null) {
      contained.run(() -> samples.restore(node.clock().millis()));
      sampler = new Sampler(node, load);
    }
    contained.run(() -> samples.add(Sample.of(node.clock().millis(), sampler.take())));
    contained.run(events::tick);
    contained.run(events::store);
  }

  /** Notes that the node has shut down cleanly. */
  public void close() {
    backups.close();
    sampling.stop();
    measuring.stop();
    if (kept) {
      kept = false;
      contained.run(events::store);
      if (!lastRun.write(new DocWriter().put(CLEAN, true).build())) {
        lastRun.delete();
      }
    }
  }

  public ServedBackups backups() {
    return backups;
  }

  public LoadWatch load() {
    return load;
  }

  public JobStates jobs() {
    return jobs;
  }

  /** A reply with the samples that have come since a reply whose {@code last} was that. */
  public DocWriter samples(long after) {
    return samples.hour.write(after, reply());
  }

  /**
   * A reply with the summaries of a day after that one. The newest comes again while it is
   * unfinished.
   */
  public DocWriter day(long after) {
    return samples.day.write(after, reply());
  }

  /**
   * A reply with the events after that one.
   *
   * @param shared whether to leave out what is only this member's view of others
   */
  public DocWriter events(long after, boolean shared) {
    return events.write(after, shared, reply());
  }

  private DocWriter reply() {
    return new DocWriter().put("run", run).put("now", node.clock().millis());
  }
}
