// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.replset;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.auth.account.AccountDamage;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.concern.ConcernWaiters;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.flow.FlowControl;
import io.tapdb.replica.flow.FlowStatus;
import io.tapdb.replica.health.Diagnosis;
import io.tapdb.replica.health.Exposure;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.health.Symptoms;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.link.report.LinkHealth;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.node.FeatureLevels;
import io.tapdb.replica.node.WriteLock;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lists the problems of the set, as this member sees them. */
public final class ReplSetHealthCommand extends SetCommand {
  private static final Set<String> FIELDS = Set.of();
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final NodeData data;
  private final FeatureLevels levels;
  private final ConcernWaiters waiters;
  private final WriteLock writeLock;
  private final FlowControl flowControl;
  private final NodeClock clock;
  private final Optional<Exposure> exposure;
  private final LinkHealth links;

  /**
   * The command of a member.
   *
   * @param waiters writes that wait for their write concern
   */
  public ReplSetHealthCommand(
      Membership member,
      NodeData data,
      FeatureLevels levels,
      ConcernWaiters waiters,
      WriteLock writeLock,
      FlowControl flowControl,
      NodeClock clock,
      Optional<Exposure> exposure,
      LinkHealth links) {
    super(
        CommandSpec.of("replSetHealth", "lists the problems of the set in plain words")
            .needs(Action.REPL_SET_GET_STATUS.onCluster()),
        FIELDS,
        member);
    this.data = data;
    this.levels = levels;
    this.waiters = waiters;
    this.writeLock = writeLock;
    this.flowControl = flowControl;
    this.clock = clock;
    this.exposure = exposure;
    this.links = links;
  }

  @Override
  void run(Invocation invocation, Arguments arguments) {
    links.find(ofLinks -> reply(invocation, ofLinks));
  }

  private void reply(Invocation invocation, List<Finding> ofLinks) {
    SetView view = member().view();
    Progress progress = member().progress();
    FlowStatus flow = flowControl.status();
    Symptoms seen =
        new Symptoms(
            view,
            progress.rows(),
            progress.own().applied(),
            progress.committed(),
            flow,
            new Symptoms.Waiting(waiters.size(), writeLock.count(), isShortOfRoom()),
            new Symptoms.Levels(levels.current(), member().reportedLevels()),
            clock.nanos() / NANOS_PER_MILLI);
    List<Finding> findings = new ArrayList<>(Diagnosis.of(seen));
    findings.addAll(ofLinks);
    if (view.state().isReadable()) {
      var unused = data.use(() -> checkAccounts(findings));
    }
    DocWriter reply =
        new DocWriter(1024)
            .put("healthy", findings.isEmpty())
            .put("state", view.state().name())
            .put("term", view.term());
    view.primary().ifPresent(primary -> reply.put("primary", primary.host().toString()));
    reply.openArray("problems");
    findings.forEach(each -> each.write(reply));
    reply.close().openArray("warnings");
    exposure.ifPresent(each -> each.finding().write(reply));
    invocation.reply(reply.close());
  }

  private void checkAccounts(List<Finding> into) {
    List<Namespace> damaged = data.engine().system().read(Operation.UNSTOPPABLE, AccountDamage::in);
    if (!damaged.isEmpty()) {
      DocWriter names = new DocWriter().openArray("collections");
      damaged.forEach(each -> names.add(each.toString()));
      into.add(new Finding("usersDamaged", AccountDamage.describe(damaged), names.close().build()));
    }
  }

  private boolean isShortOfRoom() {
    boolean[] isShort = new boolean[1];
    return data.use(() -> isShort[0] = data.engine().maintenance().isShortOfRoom()) && isShort[0];
  }
}
