// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.replset;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.ConfigRefusedException;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.SetConfig;
import io.tapdb.replica.data.BsonDocuments;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.member.Refusals;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.port.TransportSecurity;
import java.util.Set;
import java.util.function.Function;

/**
 * A command for the set itself. It runs on the {@code admin} database of any member, and does not
 * use the data.
 */
abstract class SetCommand extends Command {
  private final Membership member;
  private final Set<String> fields;

  /**
   * A command.
   *
   * @param draft the specification without what all these commands share
   * @param fields its fields other than the name
   */
  SetCommand(CommandSpec.Builder draft, Set<String> fields, Membership member) {
    super(draft.adminOnly().withoutData().inline().build());
    this.member = member;
    this.fields = fields;
  }

  @Override
  public final void run(Invocation invocation) {
    if (!member.isInSet()) {
      throw new TapdbException(ErrorCode.NO_REPLICATION_ENABLED, "not running with --replSet");
    }
    run(invocation, Arguments.strict(invocation.command(), fields));
  }

  /** Runs the command on a member of a set. */
  abstract void run(Invocation invocation, Arguments arguments);

  final Membership member() {
    return member;
  }

  /**
   * The view of a set that has been initiated.
   *
   * @throws TapdbException when it has not
   */
  final SetView initiated() {
    SetView view = member.view();
    if (view.config().isEmpty()) {
      throw Refusals.notInitiated(member);
    }
    return view;
  }

  /** Parses the address of a member. */
  static HostPort host(String text) {
    return HostPort.parse(text)
        .orElseThrow(
            () ->
                new TapdbException(
                    ErrorCode.FAILED_TO_PARSE, "'" + text + "' is not of the form host:port"));
  }

  /** Parses a configuration. */
  static SetConfig parseConfig(Doc document) {
    try {
      return SetConfig.parse(BsonDocuments.tree(document));
    } catch (ConfigRefusedException refused) {
      throw Refusals.of(refused.refusal());
    }
  }

  /** Refuses a configuration with members to which this node cannot log in. */
  static SetConfig requireMemberLogin(SetConfig config, TransportSecurity transport) {
    if (config.members().size() > 1 && !transport.allowsOtherMembers()) {
      throw new TapdbException(
          ErrorCode.INVALID_REPLICA_SET_CONFIG,
          "with --auth, members have to log in to each other: start this node and the others with"
              + " the same --keyFile, or with x.509 certificates, before the set gets a second member");
    }
    return config;
  }

  /** Replies with the result. */
  static AdminReply answer(Invocation invocation) {
    return answer(invocation, "info");
  }

  /**
   * Replies with the result.
   *
   * @param noteField the field of the reply for a note
   */
  static AdminReply answer(Invocation invocation, String noteField) {
    return answer(
        invocation,
        note -> {
          DocWriter reply = new DocWriter(64);
          return note.isEmpty() ? reply : reply.put(noteField, note);
        });
  }

  /**
   * Replies with the result.
   *
   * @param reply makes the reply from the note, which may be empty
   */
  static AdminReply answer(Invocation invocation, Function<String, DocWriter> reply) {
    return AdminReply.of(note -> invocation.reply(reply.apply(note)), invocation::fail);
  }
}
