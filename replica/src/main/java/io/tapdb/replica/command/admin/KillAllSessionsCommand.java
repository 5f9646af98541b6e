// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.admin;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.session.SessionId;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.command.SessionFields;
import io.tapdb.replica.identity.Action;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Stops the operations and cursors of all sessions, or of those that match a pattern. */
public final class KillAllSessionsCommand extends Command {
  private static final Set<String> OF_USERS = Set.of("user", "db");
  private static final Set<String> OF_PATTERN = Set.of("lsid", "uid", "users", "roles");

  private final SessionKiller end;
  private final boolean byPattern;

  private KillAllSessionsCommand(CommandSpec.Builder draft, SessionKiller end, boolean byPattern) {
    super(draft.withoutData().build());
    this.end = end;
    this.byPattern = byPattern;
  }

  /** The command that selects sessions by user. */
  public static KillAllSessionsCommand ofUsers(SessionKiller end) {
    return new KillAllSessionsCommand(
        CommandSpec.of(
                "killAllSessions", "stops operations and cursors of all sessions, or of users")
            .needs(Action.KILL_ANY_SESSION.onCluster()),
        end,
        false);
  }

  /** The command that selects sessions by pattern. */
  public static KillAllSessionsCommand byPattern(SessionKiller end) {
    return new KillAllSessionsCommand(
        CommandSpec.of(
                "killAllSessionsByPattern",
                "stops operations and cursors of all sessions, or of those that match a pattern")
            .needs(Action.KILL_ANY_SESSION.onCluster())
            .mayNeed(Action.IMPERSONATE.onCluster()),
        end,
        true);
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), Set.of());
    List<Doc> patterns = arguments.documents(name());
    Predicate<SessionId> wanted = patterns.isEmpty() ? any -> true : any -> false;
    for (Doc each : patterns) {
      wanted = wanted.or(pattern(each));
    }
    end.kill(wanted, invocation.operation());
    invocation.replyOk();
  }

  /** Without access control no session belongs to a named user. */
  private Predicate<SessionId> pattern(Doc document) {
    Arguments pattern = Arguments.part(name(), document, byPattern ? OF_PATTERN : OF_USERS);
    if (pattern.has("lsid")) {
      return SessionFields.id(name() + ".lsid", pattern.requiredDocument("lsid"))::equals;
    }
    Value user = pattern.value("uid");
    return session -> !user.isMissing() && user.sameBytes(session.lsid().get("uid"));
  }
}
