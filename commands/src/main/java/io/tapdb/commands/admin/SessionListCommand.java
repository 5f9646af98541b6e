// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.SessionFields;
import io.tapdb.commands.dispatch.SessionOwners;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.session.SessionId;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.session.Sessions;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;

/** The commands that take a list of sessions. */
public final class SessionListCommand extends Command {
  private final Action forOthers;
  private final BiConsumer<Invocation, Set<SessionId>> event;

  /**
   * A command for the sessions of its sender.
   *
   * @param forOthers the action that lets it name sessions of other users
   */
  private SessionListCommand(
      String name, String help, Action forOthers, BiConsumer<Invocation, Set<SessionId>> event) {
    super(CommandSpec.of(name, help).checksItself(forOthers.onCluster()).withoutData().build());
    this.forOthers = forOthers;
    this.event = event;
  }

  /** Ends sessions that the client has closed. */
  public static SessionListCommand end(Sessions known, SessionKiller end) {
    return new SessionListCommand(
        "endSessions",
        "ends sessions of the client, with their cursors",
        Action.IMPERSONATE,
        (invocation, sessions) -> {
          sessions.forEach(known::end);
          sessions.forEach(end::end);
        });
  }

  /** Keeps idle sessions from expiring. */
  public static SessionListCommand refresh(Sessions known) {
    return new SessionListCommand(
        "refreshSessions",
        "keeps idle sessions from expiring",
        Action.IMPERSONATE,
        (invocation, sessions) -> sessions.forEach(each -> known.use(each, invocation.identity())));
  }

  /** Stops the operations and cursors of sessions. */
  public static SessionListCommand kill(SessionKiller end) {
    return new SessionListCommand(
        "killSessions",
        "stops operations and cursors of sessions; of all of the user if none is named",
        Action.KILL_ANY_SESSION,
        (invocation, sessions) -> {
          if (sessions.isEmpty()) {
            end.kill(SessionOwners.of(invocation.identity()), invocation.operation());
          } else {
            end.killEach(sessions, invocation.operation());
          }
        });
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments =
        name().equals("killSessions")
            ? Arguments.lenient(invocation.command())
            : Arguments.strict(invocation.command(), Set.of());
    Set<SessionId> sessions = new LinkedHashSet<>();
    for (Doc each : SessionOwners.withoutNulls(arguments, name())) {
      sessions.add(SessionFields.id(name(), each, invocation, forOthers));
    }
    event.accept(invocation, sessions);
    invocation.replyOk();
  }
}
