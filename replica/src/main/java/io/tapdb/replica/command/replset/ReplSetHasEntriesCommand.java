// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.replset;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.command.RunsOn;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.sync.OplogQuery;
import io.tapdb.replica.sync.Soundness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;

/** Tells another member which of some entries are in the oplog of this one. */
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

  public ReplSetHasEntriesCommand(NodeData data, Membership member) {
    super(SPEC);
    this.data = data;
    this.member = member;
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
    try {
      invocation.reply(
          Soundness.of(data).addTo(OplogQuery.answer(data.oplog(), asked, member.rollbackId())));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
