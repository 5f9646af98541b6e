// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.user;

import io.tapdb.commands.dispatch.Acknowledgement;
import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.modify.DocumentEdit;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.replica.auth.access.AccessControl;
import io.tapdb.replica.auth.access.AccountChanges;
import io.tapdb.replica.auth.account.AccountDamage;
import io.tapdb.replica.auth.account.RoleEdits;
import io.tapdb.replica.auth.account.UserDirectory;
import io.tapdb.replica.auth.account.UserEdits;
import io.tapdb.replica.concern.WriteConcern;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.node.FeatureLevels;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Makes the change that a command asks for, and replies when its write concern is satisfied. */
final class AccountWrites {
  private final AccessControl access;
  private final FeatureLevels levels;
  private final Acknowledgement acknowledgement;

  /** What a command does with its request, whose fields have been checked. */
  interface Body {
    void run(Invocation invocation, Arguments arguments);
  }

  AccountWrites(AccessControl access, FeatureLevels levels, Acknowledgement acknowledgement) {
    this.access = access;
    this.levels = levels;
    this.acknowledgement = acknowledgement;
  }

  /** A command that changes users or roles. */
  static Command command(CommandSpec.Builder draft, Set<String> fields, Body body) {
    return Command.of(
        draft.writes().withoutTicket().onExternal().build(),
        invocation -> body.run(invocation, Arguments.strict(invocation.command(), fields)));
  }

  /** The user or role that the first field of a command names. */
  static QualifiedName named(Doc command, String database) {
    Arguments arguments = Arguments.lenient(command);
    if (!arguments.first().isString()) {
      throw arguments.wrongType(command.firstName(), arguments.first(), "string");
    }
    return new QualifiedName(arguments.first().string(), database);
  }

  /** Changes the user that the command names. */
  void user(Invocation invocation, BiConsumer<UserEdits, QualifiedName> change) {
    QualifiedName name = named(invocation.command(), invocation.database());
    one(invocation, edit -> change.accept(users(edit), name));
  }

  /** Changes the role that the command names. */
  void role(Invocation invocation, BiConsumer<RoleEdits, QualifiedName> change) {
    QualifiedName name = named(invocation.command(), invocation.database());
    one(invocation, edit -> change.accept(roles(edit), name));
  }

  UserEdits users(DocumentEdit edit) {
    return new UserEdits(edit, access.random());
  }

  RoleEdits roles(DocumentEdit edit) {
    return new RoleEdits(edit, access.random());
  }

  UserDirectory directory() {
    return access.directory().current();
  }

  private void one(Invocation invocation, Consumer<DocumentEdit> change) {
    boolean byException = access.isEnforced() && !invocation.identity().isLoggedIn();
    access
        .changes()
        .make(
            invocation.operation(),
            edit -> {
              // several clients may have found the localhost exception open at once
              if (byException && !users(edit).isFirst()) {
                throw new TapdbException(
                    ErrorCode.UNAUTHORIZED,
                    invocation.command().firstName()
                        + " needs a login: a user or role has been created already");
              }
              AccountDamage.requireNone(edit.stored());
              change.accept(edit);
            },
            listener(invocation, false));
  }

  /**
   * Makes a change of many documents, as one oplog entry unless it is very large.
   *
   * @param counts whether the reply says how many users or roles were dropped
   */
  void many(Invocation invocation, boolean counts, AccountChanges.Change change) {
    WriteListener<Integer> listener = listener(invocation, counts);
    AccountChanges.Change checked =
        edit -> {
          AccountDamage.requireNone(edit.stored());
          return change.make(edit);
        };
    levels.run(
        FeatureLevel.TRANSACTIONS,
        "changes of several users or roles",
        invocation.operation(),
        () -> access.changes().makeAtomically(invocation.operation(), checked, listener),
        invocation::fail);
  }

  /** Makes a change although the collections are damaged, and then replies as given. */
  void repair(Invocation invocation, AccountChanges.Change change, Supplier<DocWriter> reply) {
    WriteConcern concern = acknowledgement.concern(invocation, WriteConcern.MAJORITY);
    WriteListener<Integer> listener =
        acknowledgement.listener(invocation, concern, n -> reply.get());
    access.changes().makeInSteps(invocation.operation(), change, listener);
  }

  private WriteListener<Integer> listener(Invocation invocation, boolean counts) {
    WriteConcern concern = acknowledgement.concern(invocation, WriteConcern.MAJORITY);
    return acknowledgement.listener(
        invocation, concern, n -> counts ? new DocWriter(32).put("n", (int) n) : new DocWriter(16));
  }
}
