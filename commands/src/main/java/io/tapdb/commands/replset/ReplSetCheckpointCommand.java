// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.replset;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.RunsOn;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.sync.CheckpointRequests;
import io.tapdb.replica.sync.Checkpoints;
import io.tapdb.replica.sync.OpTimeField;
import java.io.IOException;
import java.util.Set;

/** Sends the files of a checkpoint to a member in initial sync. */
public final class ReplSetCheckpointCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of(
              CheckpointRequests.COMMAND,
              "sends the files of a checkpoint to a member in initial sync; internal")
          .needs(Action.INTERNAL.onCluster())
          .adminOnly()
          .runsOn(RunsOn.ANY_MEMBER)
          .build();

  private static final Set<String> FIELDS =
      Set.of(
          CheckpointRequests.OPEN,
          CheckpointRequests.AGAIN,
          CheckpointRequests.DIGEST,
          CheckpointRequests.READ,
          CheckpointRequests.VERIFY,
          CheckpointRequests.ENTRY,
          CheckpointRequests.KEEP,
          CheckpointRequests.SEARCH,
          CheckpointRequests.CLOSE,
          CheckpointRequests.FILE,
          CheckpointRequests.OFFSET,
          CheckpointRequests.BYTES);

  private final Checkpoints checkpoints;

  public ReplSetCheckpointCommand(Checkpoints checkpoints) {
    super(SPEC);
    this.checkpoints = checkpoints;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    try {
      if (arguments.has(CheckpointRequests.OPEN)) {
        invocation.reply(
            checkpoints.open(
                host(invocation.connection().remote()),
                CheckpointRequests.formats(arguments.array(CheckpointRequests.OPEN)),
                arguments.number(CheckpointRequests.AGAIN, 0)));
      } else if (arguments.has(CheckpointRequests.READ)) {
        invocation.reply(CheckpointRequests.content(read(arguments)));
      } else if (arguments.has(CheckpointRequests.DIGEST)) {
        invocation.reply(CheckpointRequests.digested(digest(arguments)));
      } else if (arguments.has(CheckpointRequests.VERIFY)) {
        checkpoints.verify(arguments.requiredString(CheckpointRequests.VERIFY));
        invocation.replyOk();
      } else if (arguments.has(CheckpointRequests.ENTRY)) {
        invocation.reply(CheckpointRequests.content(checkpoints.entry(entry(invocation))));
      } else if (arguments.has(CheckpointRequests.SEARCH)) {
        invocation.reply(checkpoints.searchFiles(arguments.number(CheckpointRequests.SEARCH, 0)));
      } else if (arguments.has(CheckpointRequests.KEEP)) {
        checkpoints.keep(arguments.number(CheckpointRequests.KEEP, 0));
        invocation.replyOk();
      } else {
        checkpoints.close(
            arguments.require(CheckpointRequests.CLOSE).number(CheckpointRequests.CLOSE, 0));
        invocation.replyOk();
      }
    } catch (IOException failed) {
      throw new TapdbException(
          ErrorCode.OPERATION_FAILED, "the checkpoint cannot be read: " + failed.getMessage());
    }
  }

  private static OpTime entry(Invocation invocation) {
    OpTime asked = OpTimeField.read(invocation.command().get(CheckpointRequests.ENTRY));
    if (asked == null) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "'entry' must be an optime");
    }
    return asked;
  }

  /** The host without the port, which changes with each connection. */
  private static String host(String remote) {
    return remote.substring(0, Math.max(remote.lastIndexOf(':'), 0));
  }

  private byte[] read(Arguments arguments) throws IOException {
    return checkpoints.read(
        arguments.number(CheckpointRequests.READ, 0),
        part(arguments, CheckpointRequests.MAX_BYTES, "read at once"));
  }

  private byte[] digest(Arguments arguments) throws IOException {
    return checkpoints.digest(
        arguments.number(CheckpointRequests.DIGEST, 0),
        part(arguments, CheckpointRequests.MAX_DIGESTED_BYTES, "checksummed at once"));
  }

  private static CheckpointRequests.Part part(Arguments arguments, int max, String what) {
    long bytes = arguments.count(CheckpointRequests.BYTES, 0);
    if (bytes < 1 || bytes > max) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "from 1 to " + max + " bytes can be " + what);
    }
    return new CheckpointRequests.Part(
        arguments.requiredString(CheckpointRequests.FILE),
        arguments.count(CheckpointRequests.OFFSET, 0),
        (int) bytes);
  }
}
