// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import io.tapdb.backup.source.BackupRequests;
import io.tapdb.backup.source.BackupSource;
import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.RunsOn;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Resource;
import io.tapdb.replica.sync.OpTimeField;
import java.io.IOException;
import java.util.Set;

/** Sends the files and the committed entries of this node to {@code tapdb backup}. */
public final class BackupCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of(BackupRequests.COMMAND, "sends files and oplog to tapdb backup; internal")
          // the files hold every collection, also that of the users
          .mayNeed(request -> request.need(Action.FIND, Resource.ANY), Action.FIND.onCollection())
          .adminOnly()
          .runsOn(RunsOn.READABLE_MEMBER)
          .build();

  private static final Set<String> FIELDS =
      Set.of(
          BackupRequests.OPEN,
          BackupRequests.READ,
          BackupRequests.CHECKSUM,
          BackupRequests.VERIFY,
          BackupRequests.LOG,
          BackupRequests.CLOSE,
          BackupRequests.RECEIVED,
          BackupRequests.STORED,
          BackupRequests.RESTORABLE,
          BackupRequests.LOSS_AGE,
          BackupRequests.PART,
          BackupRequests.FILE,
          BackupRequests.OFFSET,
          BackupRequests.BYTES,
          BackupRequests.UP_TO,
          BackupRequests.HISTORY);

  private final BackupSource source;

  public BackupCommand(BackupSource source) {
    super(SPEC);
    this.source = source;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    invocation.showsCommittedOnly();
    if (arguments.has(BackupRequests.OPEN)) {
      if (arguments.number(BackupRequests.OPEN, 0) != BackupRequests.VERSION) {
        throw new TapdbException(
            ErrorCode.COMMAND_NOT_SUPPORTED, "use the tapdb backup of this node's version");
      }
      source.open(invocation.operation(), invocation::reply, invocation::fail);
      return;
    }
    try {
      invocation.reply(answer(arguments));
    } catch (IOException failed) {
      throw source.unreadable(failed);
    }
  }

  private DocWriter answer(Arguments arguments) throws IOException {
    if (arguments.has(BackupRequests.LOG)) {
      return source.log(
          opTime(arguments, BackupRequests.LOG),
          arguments.has(BackupRequests.UP_TO) ? opTime(arguments, BackupRequests.UP_TO) : null,
          arguments.has(BackupRequests.HISTORY)
              ? arguments.requiredString(BackupRequests.HISTORY)
              : "",
          arguments.count(BackupRequests.BYTES, 0));
    }
    if (arguments.has(BackupRequests.CLOSE)) {
      long id = arguments.number(BackupRequests.CLOSE, 0);
      if (arguments.has(BackupRequests.RECEIVED)) {
        source.complete(id, arguments.count(BackupRequests.RECEIVED, 0));
      } else {
        source.close(id);
      }
      return new DocWriter();
    }
    if (arguments.has(BackupRequests.STORED)) {
      source.followed(arguments.count(BackupRequests.STORED, 0));
      return new DocWriter();
    }
    if (arguments.has(BackupRequests.RESTORABLE)) {
      source.checked(
          arguments.requiredDocument(BackupRequests.RESTORABLE),
          arguments.number(BackupRequests.LOSS_AGE, -1));
      return new DocWriter();
    }
    if (arguments.has(BackupRequests.VERIFY)) {
      source.verify(arguments.requiredString(BackupRequests.VERIFY));
      return new DocWriter();
    }
    String part = arguments.requiredString(BackupRequests.PART);
    String file = arguments.requiredString(BackupRequests.FILE);
    if (arguments.has(BackupRequests.CHECKSUM)) {
      return source.checksum(arguments.number(BackupRequests.CHECKSUM, 0), part, file);
    }
    long bytes = arguments.count(BackupRequests.BYTES, 0);
    long offset = arguments.count(BackupRequests.OFFSET, 0);
    if (bytes > BackupRequests.MAX_BYTES || offset > Long.MAX_VALUE - bytes) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "at most " + BackupRequests.MAX_BYTES + " bytes of a file can be read at once");
    }
    long id = arguments.require(BackupRequests.READ).number(BackupRequests.READ, 0);
    return source.read(id, part, file, offset, (int) bytes);
  }

  private static OpTime opTime(Arguments arguments, String field) {
    OpTime opTime = OpTimeField.read(arguments.value(field));
    if (opTime == null) {
      throw arguments.wrongType(field, arguments.value(field), "optime");
    }
    return opTime;
  }
}
