// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.member;

import io.tapdb.document.bson.Doc;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.sim.net.MessageObserver;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.ProcessRun;
import io.tapdb.sim.time.Timeline;
import io.tapdb.sim.time.Trace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A standalone node: the only host of its network, with a client on the same host. */
public final class SimNode {
  private static final OplogSettings LOG = new OplogSettings(512 << 10, 64 << 10, 256 << 10, 0);
  private static final long LONGEST_WAIT_MILLIS = 20_000;
  private static final long MICROS_PER_MILLI = 1000;
  private static final long IDLE_MICROS = 2000;
  private static final long SYNC_MICROS = 20_000;
  private static final Connection CLIENT = new Connection(1, "sim:1");

  private final Trace trace;
  private final Timeline timeline;
  private final SimMember host;

  /** A node that was never started. */
  public SimNode(RandomGenerator random, Durability durability, Trace trace) {
    this.trace = trace;
    this.timeline = new Timeline(random, trace);
    Coverage coverage = new Coverage();
    this.host =
        new SimMember(
            new MemberWorld(
                timeline,
                new SimNetwork(timeline, random, coverage, MessageObserver.NONE),
                random,
                random,
                trace,
                coverage,
                MemberWorld.settings("", LOG, Map.of("syncdelay", "1")),
                Strategies.HONEST.with(durability),
                (member, event) -> {}));
    host.syncSlowly(SYNC_MICROS);
  }

  /** A table of what happens to the node. */
  public MemberTable table(Consumer<String> lines) {
    return new MemberTable(List.of(host), timeline.startDate(), lines);
  }

  /**
   * Starts the node with the present content of its disks; throws the exception with which it
   * refuses to start.
   */
  public void start() throws IOException {
    host.start();
  }

  /** Makes the disk of the log fail after this many writes. */
  public void failDiskAfter(int writes) {
    host.failDiskAfter(writes);
  }

  /** Puts the log on a disk that never writes in place. */
  public void copiesOnWrite() {
    host.copiesOnWrite();
  }

  /** Fills all disks, or frees them. */
  public void fillDisks(boolean full) {
    host.fillLogDisk(full);
    host.fillStoreDisk(full);
    trace.note("disks full", full ? 1 : 0);
  }

  /** Cuts the power; unsynced writes are lost, either all or a random part. */
  public void crash(boolean losingAll) {
    host.losePower(losingAll);
  }

  /** Kills the process; the next one can read all it had written, synced or not. */
  public void kill() {
    host.kill();
  }

  /** Sends a command; the reply is dropped if the node crashes first. */
  public void send(Doc command, Consumer<Doc> onReply) {
    ProcessRun run = host.listener();
    trace.note("send", command.toByteArray());
    ReplySink sink =
        reply -> {
          if (!run.ended()) {
            trace.note("reply", reply.toByteArray());
            onReply.accept(reply);
          }
        };
    var unused = host.dispatcher().dispatch(CLIENT, "test", command.toByteArray(), sink);
  }

  /** Runs a command and waits for its reply. */
  public Doc run(Doc command) {
    List<Doc> replies = new ArrayList<>();
    send(command, replies::add);
    long end = timeline.millis() + LONGEST_WAIT_MILLIS;
    while (replies.isEmpty()) {
      if (!faults().isEmpty()) {
        throw new IllegalStateException("the node stopped", faults().getFirst());
      }
      if (timeline.millis() > end) {
        throw new IllegalStateException("no reply to " + command);
      }
      step();
    }
    return replies.getFirst();
  }

  /** Runs the next event; false if none is due soon. */
  public boolean step() {
    return timeline.step(timeline.now() + IDLE_MICROS);
  }

  /** Lets time pass. */
  public void pass(long millis) {
    long end = timeline.now() + millis * MICROS_PER_MILLI;
    while (timeline.step(end)) {
      // all that is due by then
    }
  }

  /** How long the simulation has lasted. */
  public long millis() {
    return timeline.millis();
  }

  public Oplog log() {
    return host.log();
  }

  /** The last entry that is flushed to the store on disk. */
  public OpTime flushed() {
    return host.flushed();
  }

  /** What validating all collections finds. */
  public List<String> damage() {
    return host.isRunning() ? host.node().data().validateAll() : List.of();
  }

  /** Fatal failures of this process. */
  public List<Throwable> faults() {
    return host.allFaults();
  }

  /** Internal errors that the node has logged. */
  public List<String> errors() {
    return host.errors();
  }
}
