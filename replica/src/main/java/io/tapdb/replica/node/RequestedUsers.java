// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.modify.DocumentEdit;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.auth.access.AccessControl;
import io.tapdb.replica.auth.account.AccountDamage;
import io.tapdb.replica.auth.account.AccountFields;
import io.tapdb.replica.auth.account.AuthSchema;
import io.tapdb.replica.auth.account.BuiltinRoles;
import io.tapdb.replica.auth.account.User;
import io.tapdb.replica.auth.account.UserEdits;
import io.tapdb.replica.auth.scram.Credential;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.concern.WriteConcern;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.replica.port.UserRequests;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Carries out {@link UserRequests} when the node leads, through the oplog like any other change.
 *
 * <p>A reset stays in the data directory until a majority has it, so neither a crash nor a rollback
 * loses it. Its time is stored with it, so that it is not carried out again, by this member or by
 * another one that was given a reset before, after the user has chosen a new password.
 */
public final class RequestedUsers {
  private static final int LOG_FIRST_USER = 7310603;
  private static final int LOG_FIRST_USER_UNUSED = 7310604;
  private static final int LOG_RESET_WAITS = 7310605;
  private static final int LOG_RESET = 7310606;
  private static final int LOG_RESET_DROPPED = 7310607;
  private static final int LOG_RESET_STAYS = 7310608;
  private static final long RETRY_MILLIS = 100;
  private static final long MAJORITY_MILLIS = 10_000;

  private final NodeContext node;
  private final AccessControl access;
  private final UserRequests requests;

  public RequestedUsers(NodeContext node, UserRequests requests) {
    this.node = node;
    this.access = node.access();
    this.requests = requests;
  }

  /**
   * Begins to wait for the lead; a standalone node has the first user when this returns.
   *
   * @throws IOException if a request cannot be read or is not acceptable
   */
  public void start() throws IOException {
    UserRequests.FirstUser first = requests.firstUser().orElse(null);
    UserRequests.Reset reset = requests.reset().orElse(null);
    if (first != null && !isTooLate(first)) {
      if (node.member().formerSet().isEmpty()) {
        access.expectFirstUser();
      }
      awaitFirst(first, firstFields(first), null);
    }
    if (reset != null) {
      warn(
          LOG_RESET_WAITS,
          "The data folder has a request to reset a password, which is carried out when this node"
              + " is the primary",
          facts(reset.user()));
      whenLeading(() -> reset(reset));
    }
  }

  /**
   * Creates the first user if this node leads and has none. That ends when users can no longer be
   * rolled back, so a later failover does not bring back one that was dropped.
   *
   * @param seenAt an entry at which this node had users, or null
   */
  private void awaitFirst(UserRequests.FirstUser first, Doc fields, OpTime seenAt) {
    access.directory().refresh();
    OpTime committed = node.member().progress().committed().opTime();
    // a commit point of another term says nothing about that entry
    boolean isOfTerm = seenAt != null && seenAt.term() == committed.term();
    if (isOfTerm && !seenAt.isAfter(committed)) {
      return;
    }
    if (!access.directory().current().isEmpty()) {
      OpTime at = isOfTerm ? seenAt : node.engine().published();
      soon(() -> awaitFirst(first, fields, at));
    } else if (leads()) {
      create(first, fields);
    } else {
      soon(() -> awaitFirst(first, fields, null));
    }
  }

  private boolean leads() {
    Membership member = node.member();
    return member.isInSet() ? member.view().isWritable() : member.formerSet().isEmpty();
  }

  private void whenLeading(Runnable task) {
    if (leads()) {
      task.run();
    } else {
      soon(() -> whenLeading(task));
    }
  }

  private void soon(Runnable task) {
    if (!node.shutdownState().hasBegun()) {
      node.workers().schedule(RETRY_MILLIS, task);
    }
  }

  private static QualifiedName nameOf(UserRequests.FirstUser first) {
    return new QualifiedName(first.name(), AccountFields.ADMIN);
  }

  private boolean isTooLate(UserRequests.FirstUser first) {
    access.directory().refresh();
    boolean late = !access.directory().current().isEmpty();
    if (late) {
      warn(
          LOG_FIRST_USER_UNUSED,
          "Users exist already, so TAPDB_INITDB_ROOT_USERNAME and its password were not used; a"
              + " password is changed by updateUser or by tapdb user reset",
          facts(nameOf(first)));
    }
    return late;
  }

  private Doc firstFields(UserRequests.FirstUser first) throws IOException {
    try {
      UserEdits.checkName(nameOf(first), "user");
      Map<Scram, Credential> credentials = new TreeMap<>();
      for (Scram scram : Scram.values()) {
        credentials.put(
            scram, access.credential(scram, scram.secret(first.name(), first.password())));
      }
      return rootFields(User.credentialsDoc(credentials));
    } catch (TapdbException refused) {
      throw new IOException(
          "the user of TAPDB_INITDB_ROOT_USERNAME cannot be created: " + refused.getMessage(),
          refused);
    }
  }

  private static Doc rootFields(Doc credentials) {
    return new DocWriter()
        .put("credentials", credentials)
        .put("roles", AccountFields.rolesValue(List.of(BuiltinRoles.ROOT)))
        .build();
  }

  private void create(UserRequests.FirstUser first, Doc fields) {
    change(
        edit -> {
          UserEdits users = new UserEdits(edit, access.random());
          if (users.isFirst()) {
            users.create(nameOf(first), fields);
          }
        },
        () ->
            node.log()
                .info(
                    NodeLog.Component.ACCESS,
                    LOG_FIRST_USER,
                    "Created the first user",
                    facts(nameOf(first))),
        () -> awaitFirst(first, fields, null));
  }

  private void reset(UserRequests.Reset reset) {
    AtomicReference<String> refusal = new AtomicReference<>();
    change(
        edit -> refusal.set(reset(reset, edit)),
        () -> finish(reset, refusal.get()),
        () -> whenLeading(() -> reset(reset)));
  }

  /** Returns why the reset is not carried out, or an empty string. */
  private String reset(UserRequests.Reset reset, DocumentEdit edit) {
    String id = "userReset." + reset.user().id();
    Doc last = edit.stored().find(AuthSchema.STORED, id);
    if (last != null && last.get("at").int64() >= reset.askedMillis()) {
      return "the password has been reset since this was asked for";
    }
    UserEdits users = new UserEdits(edit, access.random());
    try {
      AccountDamage.requireNone(edit.stored());
      if (users.has(reset.user())) {
        users.reset(reset.user(), reset.credentials(), reset.asRoot());
      } else if (reset.asRoot()) {
        users.create(reset.user(), rootFields(reset.credentials()));
      } else {
        return "the user does not exist; tapdb user reset --root creates it";
      }
    } catch (TapdbException refused) {
      // it would fail in the same way each time
      return refused.getMessage();
    }
    long at = Math.max(node.clock().millis(), reset.askedMillis());
    edit.put(AuthSchema.STORED, new DocWriter().put("_id", id).putDate("at", at).build());
    return "";
  }

  private void finish(UserRequests.Reset reset, String refusal) {
    DocWriter facts = facts(reset.user()).put("root", reset.asRoot());
    if (refusal.isEmpty()) {
      warn(LOG_RESET, "Reset the password of a user, as tapdb user reset has asked", facts);
    } else {
      warn(
          LOG_RESET_DROPPED, "Dropped a request to reset a password", facts.put("reason", refusal));
    }
    try {
      requests.removeReset();
    } catch (IOException stays) {
      warn(
          LOG_RESET_STAYS,
          "The request to reset a password is done with, but its file cannot be deleted",
          new DocWriter().put("error", String.valueOf(stays.getMessage())));
    }
  }

  /** Makes a change, and runs {@code kept} when it can no longer be lost, or else tries again. */
  private void change(Consumer<DocumentEdit> change, Runnable kept, Runnable again) {
    Connection own = new Connection(Connection.UNNUMBERED, "user request");
    RunningOperation operation =
        new RunningOperation(0, own, AccountFields.ADMIN, Doc.EMPTY, node.clock());
    access
        .changes()
        .make(
            operation,
            change,
            WriteListener.of(
                (none, at) -> {
                  Runnable onWorker = () -> node.workers().execute(kept);
                  if (node.member().isInSet()) {
                    node.concerns()
                        .waiters()
                        .await(
                            WriteConcern.MAJORITY.withTimeout(MAJORITY_MILLIS),
                            at,
                            operation,
                            error ->
                                (error == null ? onWorker : (Runnable) () -> soon(again)).run());
                  } else {
                    node.data().waiters().await(at, onWorker);
                  }
                },
                failure -> soon(again)));
  }

  private static DocWriter facts(QualifiedName user) {
    return user.write(new DocWriter(), "user");
  }

  private void warn(int id, String message, DocWriter facts) {
    node.log().warn(NodeLog.Component.ACCESS, id, message, facts);
  }
}
