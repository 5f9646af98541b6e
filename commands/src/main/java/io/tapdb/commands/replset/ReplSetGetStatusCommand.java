// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.replset;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.WallTimes;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.Position;
import io.tapdb.election.view.MemberView;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.level.ReportedLevels;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.node.FeatureLevels;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.InitialSyncStatus;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/** Shows the state of all members, as this one sees it. */
public final class ReplSetGetStatusCommand extends SetCommand {
  private static final Set<String> FIELDS = Set.of("initialSync");

  private final SetFacts facts;
  private final NodeData data;
  private final FeatureLevels levels;
  private final NodeClock clock;
  private final long startedNanos;

  public ReplSetGetStatusCommand(
      Membership member, SetFacts facts, NodeData data, FeatureLevels levels, NodeClock clock) {
    super(
        CommandSpec.of("replSetGetStatus", "shows the state of all members")
            .needs(Action.REPL_SET_GET_STATUS.onCluster()),
        FIELDS,
        member);
    this.facts = facts;
    this.data = data;
    this.levels = levels;
    this.clock = clock;
    this.startedNanos = clock.nanos();
  }

  @Override
  void run(Invocation invocation, Arguments arguments) {
    boolean withCopy = arguments.number("initialSync", 0) != 0;
    SetView view = initiated();
    if (view.self().isEmpty()) {
      throw new TapdbException(
          ErrorCode.INVALID_REPLICA_SET_CONFIG,
          "Our replica set config is invalid or we are not a member of it");
    }
    invocation.reply(status(view, withCopy));
  }

  /** The status of the set; empty unless this node is a member of one. */
  public Optional<Doc> status() {
    SetView view = member().view();
    return view.self().map(self -> status(view, false).build());
  }

  private DocWriter status(SetView view, boolean withCopy) {
    WallTimes moments = new WallTimes(clock);
    DocWriter reply = new DocWriter(4096);
    top(view, reply);
    optimes(view, reply);
    new ElectionFacts(moments, member().replicationMetrics().newestTerm.begin())
        .write(view.core().metrics(), reply);
    long uptime = (clock.nanos() - startedNanos) / 1_000_000_000;
    copy(withCopy, reply);
    new MemberRows(view, facts, levels(), member()::line, moments, uptime).write(reply);
    return reply;
  }

  /** The highest feature level that each member supports. */
  private ToIntFunction<Member> levels() {
    ReportedLevels reported = member().reportedLevels();
    int self = member().view().core().selfId();
    return member -> member.id() == self ? levels.supported() : reported.of(member.host());
  }

  private void copy(boolean wanted, DocWriter reply) {
    InitialSyncStatus copy = member().recoveryHistory().copy();
    if (copy != null && (wanted || copy.isRunning())) {
      long applied = member().replicationMetrics().appliedBehindCopy;
      reply.put("initialSyncStatus", copy.fields(clock.millis(), applied).build());
    }
  }

  private void top(SetView view, DocWriter reply) {
    SetConfig config = view.config().orElseThrow();
    reply
        .put("set", config.name())
        .putDate("date", clock.millis())
        .put("myState", view.state().code())
        .put("term", view.term());
    if (view.core().role().tooStale()) {
      reply.put("tooStale", true);
    }
    String source = view.core().member(view.core().selfId()).map(MemberView::syncSource).orElse("");
    int sourceId = HostPort.parse(source).flatMap(config::byHost).map(Member::id).orElse(-1);
    reply
        .put("syncSourceHost", source)
        .put("syncSourceId", sourceId)
        .put(
            "heartbeatIntervalMillis",
            (long) config.settings().timeouts().heartbeatIntervalMillis())
        .put("majorityVoteCount", config.voteMajority())
        .put("writeMajorityCount", config.writeMajority())
        .put("votingMembersCount", config.voterCount())
        .put("writableVotingMembersCount", config.dataVoters().size())
        .put("featureLevel", levels.current());
  }

  private void optimes(SetView view, DocWriter reply) {
    Position committed = member().progress().committed();
    LogPositions log = facts.log(view, view.core().selfId());
    reply.open("optimes");
    SetFacts.opTime("lastCommittedOpTime", committed.opTime(), reply);
    reply.putDate("lastCommittedWallTime", committed.wallMillis());
    // reads with read concern majority see entries that are committed and applied
    boolean behind = committed.isAfter(log.applied());
    Position readable = behind ? log.applied() : committed;
    SetFacts.opTime("readConcernMajorityOpTime", readable.opTime(), reply);
    reply.putDate("readConcernMajorityWallTime", readable.wallMillis());
    SetFacts.opTime("appliedOpTime", log.applied().opTime(), reply);
    SetFacts.opTime("durableOpTime", log.durable().opTime(), reply);
    SetFacts.opTime("writtenOpTime", log.written().opTime(), reply);
    reply
        .putDate("lastAppliedWallTime", log.applied().wallMillis())
        .putDate("lastDurableWallTime", log.durable().wallMillis())
        .putDate("lastWrittenWallTime", log.written().wallMillis())
        .close()
        .putTimestamp("lastStableRecoveryTimestamp", data.engine().flushed().timestamp());
  }
}
