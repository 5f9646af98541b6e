// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.replset;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.RunsOn;
import io.tapdb.commands.health.FitnessFindings;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.ProcessFacts;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.FitnessReports;
import io.tapdb.replica.sync.OplogQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;

/** Tells another member which of some entries are in the oplog of this one, and how fit it is. */
public final class ReplSetHasEntriesCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of(
              OplogQuery.COMMAND,
              "tells another member which entries are in the oplog of this one; internal")
          .needs(Action.INTERNAL.onCluster())
          .adminOnly()
          .runsOn(RunsOn.ANY_MEMBER)
          .build();

  private final NodeData data;
  private final Membership member;
  private final NodeClock clock;
  private final ProcessFacts process;

  public ReplSetHasEntriesCommand(
      NodeData data, Membership member, NodeClock clock, ProcessFacts process) {
    super(SPEC);
    this.process = process;
    this.data = data;
    this.member = member;
    this.clock = clock;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), Set.of(OplogQuery.OPTIMES));
    arguments.array(OplogQuery.OPTIMES);
    List<OpTime> asked = OplogQuery.asked(invocation.command());
    if (asked.size() > OplogQuery.MAX) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "at most " + OplogQuery.MAX + " entries can be asked for at once");
    }
    SetView view = member.view();
    boolean isSurvey = OplogQuery.isSurvey(invocation.command());
    try {
      DocWriter reply =
          OplogQuery.answer(
              data.oplog(),
              isSurvey ? OplogQuery.readable(data.oplog(), asked) : asked,
              member.rollbackId());
      FitnessFindings.write(
          FitnessFindings.own(member, data, process),
          FitnessFindings.warnings(member, data, process),
          reply);
      invocation.reply(
          FitnessReports.write(
              FitnessReports.of(data, view.core(), member.role(), clock.nanos()), reply));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
