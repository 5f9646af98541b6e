// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.election;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.script.ScriptEngine;
import io.tapdb.document.sort.HeapSpill;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.MemberList;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.core.CoreSettings;
import io.tapdb.election.core.ElectionCore;
import io.tapdb.election.core.StartFacts;
import io.tapdb.election.message.HeartbeatRequest;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.message.VoteMessage;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.replica.data.BsonDocuments;
import io.tapdb.replica.data.MemberFiles;
import io.tapdb.replica.level.DirectoryMark;
import io.tapdb.replica.level.RequiredLevels;
import io.tapdb.replica.member.Member;
import io.tapdb.replica.member.MemberSetup;
import io.tapdb.replica.member.SearchSurvey;
import io.tapdb.replica.member.SearchWatch;
import io.tapdb.replica.peer.OtherSets;
import io.tapdb.replica.peer.StreamAcceptor;
import io.tapdb.replica.port.Dispatcher;
import io.tapdb.replica.port.HeapStores;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.replica.sync.Progress;
import io.tapdb.sim.member.DiskSpeed;
import io.tapdb.sim.member.Durability;
import io.tapdb.sim.member.MemberThreads;
import io.tapdb.sim.member.SimProcess;
import io.tapdb.sim.net.Endpoint;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.time.DriftingClock;
import io.tapdb.sim.time.ProcessRun;
import io.tapdb.sim.time.Timeline;
import io.tapdb.sim.time.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.bson.types.ObjectId;

/** A host that runs only the election part of a node, without data. */
final class VotingHost implements Endpoint {
  private final int place;
  private final Timeline timeline;
  private final RandomGenerator random;
  private final Consumer<NodeLog.Event> log;
  private final Trace trace = new Trace();
  private final DriftingClock clock;
  private final MemoryDisk disk = new MemoryDisk();
  private SimNetwork network;
  private Member member;
  private ProcessRun run;
  private int runs;

  VotingHost(int place, Timeline timeline, RandomGenerator random, Consumer<NodeLog.Event> log) {
    this.log = log;
    this.place = place;
    this.timeline = timeline;
    this.random = random;
    this.clock = new DriftingClock(timeline);
  }

  void join(SimNetwork itsNetwork) {
    network = itsNetwork;
    network.add(this);
  }

  void start() {
    run = new ProcessRun(place, ++runs);
    MemberThreads threads =
        new MemberThreads(
            timeline,
            run,
            new MemberThreads.Host(clock, new DiskSpeed(), Durability.HONEST),
            random,
            VotingHost::fail);
    SimProcess process = new SimProcess(address().toString(), trace, log);
    NodePorts ports =
        new NodePorts(
            disk,
            new HeapStores(null, null, null),
            HeapSpill::new,
            ScriptEngine.NONE,
            clock,
            random,
            threads,
            threads,
            network.join(run),
            OtherSets.NONE,
            process,
            process,
            VotingHost::fail);
    MemberFiles files = new MemberFiles(disk);
    NoData data = new NoData();
    try {
      ElectionCore core =
          new ElectionCore(
              CoreSettings.DEFAULT,
              random,
              new StartFacts(
                  ElectionSimulation.SET_NAME, files.vote(), NoData.LOG, MemberState.SECONDARY));
      member =
          new Member(
              new MemberSetup(
                  ElectionSimulation.SET_NAME,
                  MemberList.NONE,
                  new ObjectId(1000 + place, runs),
                  files,
                  new RequiredLevels(DirectoryMark.NONE),
                  core,
                  () -> CoreSettings.DEFAULT,
                  events -> data,
                  new Progress(),
                  withoutIndexes(ports),
                  () -> true,
                  false),
              ports);
      data.belongTo(member);
      if (runs == 1) {
        files.storeConfig(BsonDocuments.bytes(ElectionSimulation.config().toBson()));
      }
      member.start();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static SearchWatch withoutIndexes(NodePorts ports) {
    return new SearchWatch(Optional::empty, new SearchSurvey(ports.peers(), ports.clock()));
  }

  private static void fail(Throwable fault) {
    throw new IllegalStateException(fault);
  }

  void kill() {
    run.end();
    member = null;
    network.ended(run, SimNetwork.Ending.KILLED);
  }

  boolean isRunning() {
    return member != null;
  }

  Member member() {
    return member;
  }

  DriftingClock clock() {
    return clock;
  }

  @Override
  public HostPort address() {
    return new HostPort("m" + place, 27017);
  }

  @Override
  public ProcessRun listener() {
    return member == null ? null : run;
  }

  @Override
  public boolean powered() {
    return true;
  }

  @Override
  public StreamAcceptor streams() {
    return StreamAcceptor.NONE;
  }

  @Override
  public Dispatcher dispatcher() {
    return (connection, database, bytes, sink) -> {
      Doc command = new Doc(bytes);
      switch (command.firstName()) {
        case "hello" -> hello(sink);
        case "replSetHeartbeat" ->
            member.heartbeat(
                HeartbeatRequest.parse(BsonDocuments.tree(command)),
                reply -> sink.reply(BsonDocuments.fields(reply.toBson()).put("ok", 1.0).build()));
        case "replSetRequestVotes" ->
            member.vote(
                VoteMessage.parse(BsonDocuments.tree(command)),
                reply -> sink.reply(BsonDocuments.fields(reply.toBson()).put("ok", 1.0).build()));
        default -> sink.reply(new DocWriter().put("ok", 0.0).put("code", 59).build());
      }
      return null;
    };
  }

  private void hello(ReplySink sink) {
    sink.reply(
        new DocWriter()
            .open("topologyVersion")
            .put("processId", member.view().processId())
            .close()
            .put("ok", 1.0)
            .build());
  }

  /** Its configuration, or null. */
  SetConfig config() {
    return member.view().config().orElse(null);
  }
}
