// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.member;

import io.tapdb.commands.ReplicaNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.script.ScriptEngine;
import io.tapdb.document.sort.HeapSpill;
import io.tapdb.election.config.HostPort;
import io.tapdb.invariant.InvariantViolation;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.peer.StreamAcceptor;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Dispatcher;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.NodeSettings;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.port.UserRequests;
import io.tapdb.search.index.HeapDirectories;
import io.tapdb.sim.net.Endpoint;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.DriftingClock;
import io.tapdb.sim.time.ProcessRun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A host of a simulated set: its disks, its clock, and the real node that runs on it, through all
 * its restarts.
 *
 * <p>Pending events of a process are dropped when it ends. Writes that were not synced survive a
 * kill; a power failure loses all or some of them.
 */
public final class SimMember implements Endpoint {

  private final Connection inside = new Connection(Integer.MAX_VALUE, "10.0.0.0:1");
  private final int place;
  private final HostPort address;
  private final MemberWorld world;
  private final DriftingClock clock;
  private final DiskSpeed speed = new DiskSpeed();
  private final SimProcess process;
  private final List<Throwable> faults = new ArrayList<>();
  private final SimNetwork network;
  private final Set<HostPort> aliases = new HashSet<>();
  private HostDisks disks = new HostDisks();
  private NodeSettings settings;
  private UserRequests userRequests = UserRequests.NONE;
  private int knownLevel = FeatureLevel.NEWEST;
  private boolean isFirstVersion;
  private boolean syncsSlowly;
  private MemberThreads threads;
  private ReplicaNode node;
  private ProcessRun run;
  private int runs;
  private boolean powered = true;
  private boolean diskFails;

  /** A host on which nothing has run yet, at the next free place of the network. */
  public SimMember(MemberWorld world) {
    this.world = world;
    inside.identity(Identity.MEMBER);
    this.network = world.network();
    this.settings = world.settings();
    this.place = network.add(this);
    this.address = new HostPort("m" + place, HostPort.DEFAULT_PORT);
    this.clock = new DriftingClock(world.timeline());
    this.process =
        new SimProcess(address.toString(), world.trace(), event -> world.logged(this, event));
    process.measureDiskBy(() -> disks.usage());
  }

  /** The host at that place, among those of one set, whose places follow each other. */
  public static SimMember at(List<SimMember> hosts, int place) {
    return hosts.get(place - hosts.getFirst().place());
  }

  public int place() {
    return place;
  }

  @Override
  public HostPort address() {
    return address;
  }

  @Override
  public boolean isAt(HostPort name) {
    return address.equals(name) || aliases.contains(name);
  }

  /** Gives the host one more name. */
  public void alias(HostPort name) {
    aliases.add(name);
  }

  /** Changes how the node is started, from the next start on. */
  public void settings(NodeSettings next) {
    settings = next;
  }

  /** Changes what the node is asked about users, from the next start on. */
  public void userRequests(UserRequests next) {
    userRequests = next;
  }

  @Override
  public ProcessRun listener() {
    return node == null ? null : run;
  }

  @Override
  public boolean powered() {
    return powered;
  }

  @Override
  public Dispatcher dispatcher() {
    Dispatcher dispatcher = world.strategies().receiving().apply(node.dispatcher());
    return isFirstVersion ? FirstVersion.receiving(dispatcher) : dispatcher;
  }

  @Override
  public StreamAcceptor streams() {
    return node.streams();
  }

  /** Has a node that is at work answer a read at this moment, whatever it is doing. */
  public void answerNow(Doc command, ReplySink sink) {
    if (node != null && world.timeline().isInEventOf(run)) {
      threads.runAtOnce(
          () -> {
            var unused = node.dispatcher().dispatch(inside, "test", command.toByteArray(), sink);
          });
    }
  }

  public boolean isRunning() {
    return node != null;
  }

  /** Whether the node was started as a member of a set. */
  boolean isInSet() {
    return settings.isMember();
  }

  public boolean isPaused() {
    return node != null && run.paused();
  }

  /**
   * Starts the node with the present content of its disks.
   *
   * @throws IOException if the node refuses to start
   */
  public void start() throws IOException {
    powered = true;
    isFirstVersion = knownLevel == 0;
    world.strategies().beforeStart().change(disks.log);
    run = new ProcessRun(place, ++runs);
    ProcessRun now = run;
    threads =
        new MemberThreads(
            world.timeline(),
            now,
            new MemberThreads.Host(clock, speed, world.strategies().durability()),
            world.scheduling(),
            fault -> fault(now, fault));
    if (syncsSlowly) {
      threads.runSlowly();
    }
    disks.readErrors.onlyWhile(() -> node == null || world.timeline().isInEventOf(now));
    disks.rotting.verifyOn(threads::afterCopy);
    Peers peers = network.join(now);
    ReplicaNode opened =
        ReplicaNode.open(
            settings,
            new NodePorts(
                disks.readErrors.on(
                    syncsSlowly ? new SimDisk(disks.log, threads::goOnMeanwhile) : disks.log),
                disks.stores(knownLevel, userRequests),
                HeapSpill::new,
                ScriptEngine.NONE,
                clock,
                world.random(),
                threads,
                threads,
                isFirstVersion ? FirstVersion.connecting(peers) : peers,
                route -> network.otherSets(now),
                process,
                process,
                fault -> fault(now, fault)));
    if (threads.log().recoveryMessage() != null) {
      world.coverage().count(Coverage.Event.TORN_TAIL);
    }
    node = opened;
    world.strategies().afterStart().accept(opened);
    world.trace().note("start", place);
  }

  /** Installs a version that knows this feature level; it runs after the next start. */
  public void install(int level) {
    knownLevel = level;
  }

  /** The feature level that the data directory is marked with. */
  public int markedLevel() {
    return disks.level();
  }

  /** The feature level that the installed version knows. */
  public int installed() {
    return knownLevel;
  }

  /** Records a fatal failure of this process. */
  public void fault(Throwable fault) {
    fault(run, fault);
  }

  private void fault(ProcessRun of, Throwable fault) {
    if (of == run && !run.ended()) {
      // a disk that was told to fail is no excuse for a violation
      diskFails &= !(faults.isEmpty() && fault instanceof InvariantViolation);
      faults.add(fault);
    }
  }

  /** Kills the process; the host refuses connections. */
  public void kill() {
    world.trace().note("kill", place);
    end(SimNetwork.Ending.KILLED);
    disks.log.killProcess(world.random());
    diskFails = false;
  }

  /** Kills the process and loses all writes that were not synced; the host refuses connections. */
  public void killLosingAll() {
    kill();
    disks.log.crashLosingAll();
  }

  /** Cuts the power; unsynced writes are lost, either all or a random part. */
  public void losePower(boolean losingAll) {
    world.trace().note("power", place);
    if (log() != null && !log().last().equals(log().durable())) {
      world.coverage().count(Coverage.Event.WRITES_LOST);
    }
    powered = false;
    end(SimNetwork.Ending.POWER_LOST);
    diskFails = false;
    if (losingAll) {
      disks.log.crashLosingAll();
    } else {
      disks.log.crash(world.random());
    }
  }

  private void end(SimNetwork.Ending ending) {
    node = null;
    faults.clear();
    run.end();
    network.ended(run, ending);
  }

  /** Shuts the node down cleanly. */
  public void stop() throws IOException {
    world.trace().note("stop", place);
    // simulated workers drop their queue at a stop, with the memory that its tasks would release
    boolean idle = threads.areWorkersIdle();
    node.close();
    if (idle) {
      node.operations().checkMemoryReleased();
      node.data().engine().checkNoLeaks();
    }
    end(SimNetwork.Ending.GOODBYE);
  }

  /** Pauses the process, as SIGSTOP does. */
  public void pause() {
    run.pause();
    network.paused(run);
  }

  public void resume() {
    world.timeline().resume(run);
  }

  /** The disk of the log as a power failure would leave it now. */
  public MemoryDisk diskAfterPowerLoss() {
    return disks.log.afterPowerLoss();
  }

  /** The disk of the log, to damage it. */
  public MemoryDisk logDisk() {
    return disks.log;
  }

  /** The stable store, to damage it. */
  public RottingStore store() {
    return disks.rotting;
  }

  /** The read errors of its disks that pass. */
  public ReadErrors readErrors() {
    return disks.readErrors;
  }

  /** Notes that its oplog was damaged on purpose. */
  public void logDamaged() {
    disks.logDamaged = true;
  }

  public boolean wasLogDamaged() {
    return disks.logDamaged;
  }

  /** Whether the running node could not open its log, and has an empty one in its place. */
  public boolean hasLostLog() {
    return node.data().damageState().lost().contains(Damage.Kind.OPLOG);
  }

  /** Deletes the data directory of the stopped node. */
  public void wipe() {
    replace(new HostDisks());
  }

  HostDisks disks() {
    return disks;
  }

  void replace(HostDisks others) {
    disks = others;
    threads = null;
  }

  /** Swaps the data directories of two hosts where nothing runs. */
  public void swapDisks(SimMember other) {
    HostDisks others = other.disks;
    other.disks = disks;
    disks = others;
  }

  /**
   * From the next start on, each sync of the disk takes up to this long, while other threads of the
   * node continue.
   */
  void syncSlowly(long maxMicros) {
    speed.atMost(maxMicros);
    syncsSlowly = true;
  }

  /** Puts the log on a disk that never writes in place. */
  public void copiesOnWrite() {
    disks.log.copiesOnWrite();
  }

  /** Fills the disk of the log, or frees it. */
  public void fillLogDisk(boolean full) {
    disks.log.capacity(full ? 0 : Long.MAX_VALUE);
  }

  /** Fills the disk of the store, or frees it. */
  public void fillStoreDisk(boolean full) {
    disks.base.full(full);
    fillSearchDisk(full);
  }

  /** Refuses new files of search indexes, or takes them again. */
  public void fillSearchDisk(boolean full) {
    disks.search.full(full);
  }

  /** Sets whether the disk has room for a second stable store; it has for all else. */
  public void roomForCopy(boolean has) {
    disks.hasRoomForCopy = has;
  }

  public boolean hasRoomForCopy() {
    return disks.hasRoomForCopy;
  }

  public HeapDirectories searchDisk() {
    return disks.search;
  }

  /** Deletes the files of its search indexes, while no node runs. */
  public void loseSearchFiles() {
    disks.search.names().forEach(disks.search::delete);
  }

  /** Keeps the indexer of this and later processes from its work, or lets it go on. */
  public void holdIndexer(boolean held) {
    speed.holdIndexer(held);
  }

  /** The threads of the running node. */
  public MemberThreads threads() {
    return threads;
  }

  public DriftingClock clock() {
    return clock;
  }

  public DiskSpeed speed() {
    return speed;
  }

  public void slowDisk(boolean slow) {
    speed.slow(slow);
  }

  /** Blocks syncs of the disk, or lets them continue. */
  public void stallDisk(boolean stalled) {
    speed.stall(stalled);
  }

  /** Makes the disk of the log fail after this many writes. */
  public void failDiskAfter(int writes) {
    diskFails = true;
    disks.log.failAfter(writes);
  }

  /** Whether the disk was told to fail in this run of the process. */
  public boolean hasFailingDisk() {
    return diskFails;
  }

  /** Whether the node has failed because its disk was told to fail. */
  public boolean hasFailedAsRequested() {
    return diskFails && !faults.isEmpty();
  }

  /** Fatal failures of this process, or none if its disk was told to fail. */
  public List<Throwable> faults() {
    return diskFails ? List.of() : faults;
  }

  /** Fatal failures of this process. */
  List<Throwable> allFaults() {
    return faults;
  }

  /** Internal errors that the node has logged. */
  public List<String> errors() {
    return process.errors();
  }

  /** The running node's view of its set. */
  public SetView view() {
    return node.membership().view();
  }

  /** The commit point of the running node. */
  public OpTime committed() {
    return node.membership().progress().committed().opTime();
  }

  /** The last entry that the running node has applied. */
  public OpTime applied() {
    return node.membership().progress().own().applied().opTime();
  }

  /** The running node, or null. */
  public ReplicaNode node() {
    return node;
  }

  /** The log of the present process, or of the last one; null before the first. */
  public Oplog log() {
    return threads == null ? null : threads.log();
  }

  /** The documents that rollbacks have saved, in all runs of the node. */
  public List<Doc> rolledBack() {
    return disks.rolledBack();
  }

  /** The last entry that is flushed to the store on disk. */
  public OpTime flushed() {
    return disks.base.flushed();
  }

  @Override
  public String toString() {
    return address + " in its run " + runs;
  }
}
