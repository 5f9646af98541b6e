// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.core.Event;
import io.tapdb.election.message.HeartbeatReply;
import io.tapdb.election.message.HeartbeatRequest;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.message.VoteMessage;
import io.tapdb.election.message.VoteReply;
import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.ElectionMetrics;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.Progress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.bson.types.ObjectId;

/** The membership of a standalone node: no configuration, no other members, and no changes. */
public final class StandaloneMembership implements Membership {
  private final SetView view;
  private final String formerSet;
  private final boolean backup;
  private final Progress progress = new Progress();

  /**
   * Creates the membership of a standalone node.
   *
   * @param processId different at each start of the process
   * @param formerSet the set that this node's data belong to, empty if none
   */
  public StandaloneMembership(ObjectId processId, String formerSet) {
    this(processId, formerSet, false);
  }

  private StandaloneMembership(ObjectId processId, String formerSet, boolean backup) {
    this.view = new SetView(nothing(), processId, 0, 0);
    this.formerSet = formerSet;
    this.backup = backup;
  }

  /** The membership of a node that shows a backup, and changes nothing in it. */
  public static StandaloneMembership ofBackup(ObjectId processId, String name) {
    return new StandaloneMembership(processId, name, true);
  }

  @Override
  public boolean isBackup() {
    return backup;
  }

  private static CoreView nothing() {
    CoreView.Role role =
        new CoreView.Role(
            MemberState.STARTUP, 0, -1, -1, CoreView.LeaderPhase.NONE, 0, 0, 0, false);
    return new CoreView(
        Optional.empty(),
        -1,
        role,
        List.of(),
        new ElectionMetrics(Map.of(), Optional.empty(), Optional.empty()));
  }

  @Override
  public boolean isInSet() {
    return false;
  }

  @Override
  public String formerSet() {
    return formerSet;
  }

  @Override
  public SetView view() {
    return view;
  }

  @Override
  public Progress progress() {
    return progress;
  }

  @Override
  public int rollbackId() {
    throw notInSet();
  }

  @Override
  public boolean isConfigCommitted() {
    throw notInSet();
  }

  /** Nothing ever changes here, so the task runs only if the counter differs already. */
  @Override
  public void whenChanged(long counter, Runnable task) {
    if (counter != view.counter()) {
      task.run();
    }
  }

  @Override
  public void forget(Runnable task) {
    // no task is ever kept
  }

  @Override
  public void ask(LongFunction<Event> event, AdminReply answer) {
    answer.refused(notInSet());
  }

  @Override
  public void heartbeat(HeartbeatRequest request, Consumer<HeartbeatReply> reply) {
    throw notInSet();
  }

  @Override
  public void vote(VoteMessage question, Consumer<VoteReply> reply) {
    throw notInSet();
  }

  @Override
  public void initiate(SetConfig config, AdminReply answer) {
    answer.refused(notInSet());
  }

  @Override
  public void reconfigure(SetConfig config, boolean force, long maxTimeMillis, AdminReply answer) {
    answer.refused(notInSet());
  }

  @Override
  public void testConnection(HostPort host, long timeoutMillis, AdminReply answer) {
    answer.refused(notInSet());
  }

  @Override
  public void syncFrom(HostPort source, AdminReply answer) {
    answer.refused(notInSet());
  }

  private static TapdbException notInSet() {
    return new TapdbException(ErrorCode.NO_REPLICATION_ENABLED, "not running with --replSet");
  }
}
