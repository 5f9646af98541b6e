// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.admin;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.identity.Action;
import java.util.List;
import java.util.Set;

/** Lists users or roles; there are none without access control. */
public final class UserListCommand extends Command {
  private static final Set<String> OF_USERS =
      Set.of(
          "showCredentials",
          "showCustomData",
          "showPrivileges",
          "showAuthenticationRestrictions",
          "filter");
  private static final Set<String> OF_ROLES =
      Set.of("showPrivileges", "showAuthenticationRestrictions", "showBuiltinRoles");

  private final String field;
  private final Set<String> options;

  private UserListCommand(CommandSpec.Builder draft, String field, Set<String> options) {
    super(draft.withoutData().build());
    this.field = field;
    this.options = options;
  }

  /** Both commands. */
  public static List<Command> all() {
    return List.of(
        new UserListCommand(
            CommandSpec.of("usersInfo", "lists users, of which there are none")
                .checksItself(Action.VIEW_USER.onDatabase()),
            "users",
            OF_USERS),
        new UserListCommand(
            CommandSpec.of("rolesInfo", "lists roles, of which there are none")
                .checksItself(Action.VIEW_ROLE.onDatabase()),
            "roles",
            OF_ROLES));
  }

  @Override
  public void run(Invocation invocation) {
    Arguments.strict(invocation.command(), options);
    invocation.reply(new DocWriter(32).openArray(field).close());
  }
}
