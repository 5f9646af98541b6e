// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.core.Effect;
import io.tapdb.election.core.Event;
import io.tapdb.election.message.HeartbeatReply;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.message.VoteReply;
import io.tapdb.election.view.CoreView;
import io.tapdb.replica.data.BsonDocuments;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.DataPlane;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Executes the effects that the election core requests, and remembers who waits for which answer.
 *
 * <p>Confined to the member's executor.
 */
final class EffectRunner {
  /** The current mode of the data plane. */
  private enum Course {
    REST,
    FOLLOW,
    LEAD
  }

  private final Member member;
  private final DataPlane data;
  private final NodePorts ports;
  private final ElectionMessages outbox;
  private final Map<Long, AdminReply> answers = new HashMap<>();
  private final Map<Long, Consumer<HeartbeatReply>> heartbeats = new HashMap<>();
  private final Map<Long, Consumer<VoteReply>> votes = new HashMap<>();
  private Course course = Course.REST;
  private long tokens;

  EffectRunner(Member member, DataPlane data, NodePorts ports, ElectionMessages outbox) {
    this.member = member;
    this.data = data;
    this.ports = ports;
    this.outbox = outbox;
  }

  /** The term comes first, because it shows that a sync source may be on an abandoned branch. */
  private void learnCommitPoint(Effect.CommitPointSeen seen) {
    data.enterTerm(member.core().term());
    data.commitPointSeen(seen.committed());
  }

  long expectAnswer(AdminReply answer) {
    answers.put(++tokens, answer);
    return tokens;
  }

  long expectHeartbeat(Consumer<HeartbeatReply> reply) {
    heartbeats.put(++tokens, reply);
    return tokens;
  }

  long expectVote(Consumer<VoteReply> reply) {
    votes.put(++tokens, reply);
    return tokens;
  }

  void run(Effect effect) {
    switch (effect) {
      case Effect.SendHeartbeat send ->
          host(send.memberId()).ifPresent(host -> outbox.heartbeat(host, send));
      case Effect.AnswerHeartbeat answer ->
          heartbeats
              .remove(answer.token())
              .accept(answer.reply().withFeatureLevel(member.levels().supported()));
      case Effect.AskConfig ask ->
          HostPort.parse(ask.host()).ifPresent(host -> outbox.config(host, ask.request()));
      case Effect.ConfigSeen seen -> adopt(seen.config());
      case Effect.AskVote ask -> host(ask.memberId()).ifPresent(host -> outbox.vote(host, ask));
      case Effect.StoreVote store -> member.store(store.record());
      case Effect.AnswerVote answer -> votes.remove(answer.token()).accept(answer.reply());
      case Effect.Probe probe -> probe(probe);
      case Effect.AskStepUp ask ->
          host(ask.memberId()).ifPresent(host -> outbox.stepUp(host, ask.memberId()));
      case Effect.Reconfigure change -> reconfigure(change.next());
      case Effect.Confirm confirm -> answers.remove(confirm.token()).done(confirm.note());
      case Effect.Refuse refuse ->
          answers.remove(refuse.token()).refused(Refusals.of(refuse.refusal()));
      case Effect.StateChanged changed -> {
        // nothing to do: the view shows it, and the core has logged it
      }
      case Effect.PrimaryChanged changed -> {
        // likewise
      }
      case Effect.Log line -> log(line);
      case Effect.BeginCatchUp begin ->
          data.catchUp(begin.term(), begin.target(), begin.sourceIds());
      case Effect.BeginDrain begin -> data.drain(begin.term());
      case Effect.BecomeWritable lead -> data.lead(lead.term());
      case Effect.HoldWrites hold -> data.holdWrites(hold.held());
      case Effect.StepDown down -> {
        // a driver discards an error reply whose topology version is not newer than the one it
        // knows
        member.publish();
        data.stepDown(down.term(), down.reason());
      }
      case Effect.CommitPointSeen seen -> learnCommitPoint(seen);
    }
  }

  /** Switches the data plane to another mode, unless it is in that mode already. */
  void updateDataPlane(SetView view) {
    Course next = courseFor(view);
    if (next == course) {
      return;
    }
    course = next;
    switch (next) {
      case REST -> data.idle();
      case FOLLOW -> data.follow(view.term());
      case LEAD -> {
        // the core requests this with effects of its own
      }
    }
  }

  private static Course courseFor(SetView view) {
    if (view.self().isEmpty()
        || view.self().get().isArbiter()
        || view.state() == MemberState.STARTUP
        || view.state() == MemberState.REMOVED) {
      return Course.REST;
    }
    return view.core().role().phase() == CoreView.LeaderPhase.NONE ? Course.FOLLOW : Course.LEAD;
  }

  private Optional<HostPort> host(int memberId) {
    return member
        .core()
        .view()
        .config()
        .flatMap(config -> config.byId(memberId))
        .map(found -> found.host());
  }

  /** The addresses of all other members. */
  Set<HostPort> others(SetConfig config, int place) {
    Set<HostPort> hosts = new TreeSet<>((a, b) -> a.toString().compareTo(b.toString()));
    for (int i = 0; i < config.members().size(); i++) {
      if (i != place) {
        hosts.add(config.members().get(i).host());
      }
    }
    return hosts;
  }

  private void adopt(SetConfig config) {
    // nobody has asked for data from elsewhere, such as a restored backup, to be put into this set
    boolean hasOtherData =
        !member.listed().isEmpty() && !member.config().exists() && member.hasData();
    if (config.name().equals(member.setName()) && !hasOtherData) {
      member.config().adopt(config);
    }
  }

  private void probe(Effect.Probe probe) {
    Optional<HostPort> host = host(probe.memberId());
    if (host.isPresent()) {
      outbox.probe(host.get(), probe);
    } else {
      // the member was removed from the configuration and cannot be probed, but the core waits for
      // an answer
      member.post(new Event.ProbeAnswered(probe.token(), false));
    }
  }

  /**
   * Installs the configuration that the core requests if the current one is committed or both have
   * the same voters; otherwise the core requests it again.
   */
  private void reconfigure(SetConfig next) {
    CoreView view = member.core().view();
    SetConfig present = view.config().orElseThrow();
    boolean sameVoters =
        present.voters().stream()
            .map(io.tapdb.election.config.Member::id)
            .toList()
            .equals(next.voters().stream().map(io.tapdb.election.config.Member::id).toList());
    if (sameVoters || member.canReplaceConfig(present)) {
      member.config().install(next, placeOf(next, view.selfId()));
    }
  }

  private static int placeOf(SetConfig config, int memberId) {
    for (int i = 0; i < config.members().size(); i++) {
      if (config.members().get(i).id() == memberId) {
        return i;
      }
    }
    return -1;
  }

  private void log(Effect.Log line) {
    NodeLog.Component component =
        line.topic() == Effect.Topic.ELECTION ? NodeLog.Component.ELECTION : NodeLog.Component.REPL;
    Supplier<DocWriter> attributes = () -> BsonDocuments.fields(line.attributes());
    switch (line.level()) {
      case WARNING -> ports.log().warn(component, line.id(), line.message(), attributes.get());
      case INFO -> ports.log().info(component, line.id(), line.message(), attributes.get());
      case DEBUG -> ports.log().debug(component, line.id(), line.message(), attributes);
    }
  }
}
