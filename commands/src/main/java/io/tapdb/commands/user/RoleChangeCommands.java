// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.user;

import static io.tapdb.commands.user.AccountWrites.command;
import static io.tapdb.commands.user.UserChangeCommands.someRoles;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.auth.account.AccountFields;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Grants;
import io.tapdb.replica.identity.QualifiedName;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The commands that change roles. */
final class RoleChangeCommands {
  static final String PRIVILEGES = "privileges";

  private static final Set<String> OF_WHOLE_ROLE =
      Set.of(PRIVILEGES, UserFields.ROLES, AccountFields.RESTRICTIONS);

  private final AccountWrites writes;

  private RoleChangeCommands(AccountWrites writes) {
    this.writes = writes;
  }

  static List<Command> all(AccountWrites writes) {
    RoleChangeCommands roles = new RoleChangeCommands(writes);
    return Stream.concat(roles.ofWholeRoles().stream(), roles.ofParts().stream()).toList();
  }

  private List<Command> ofWholeRoles() {
    return List.of(
        command(
            CommandSpec.of("createRole", "creates a role")
                .needs(Action.CREATE_ROLE.onDatabase())
                .mayNeed(
                    AccountPrivileges::create,
                    Action.GRANT_ROLE.onDatabase(),
                    Action.SET_AUTHENTICATION_RESTRICTION.onDatabase()),
            OF_WHOLE_ROLE,
            this::create),
        command(
            CommandSpec.of("updateRole", "replaces the privileges, roles or restrictions of a role")
                .mayNeed(
                    AccountPrivileges::updateRole,
                    Action.GRANT_ROLE.onDatabase(),
                    Action.REVOKE_ROLE.onDatabase(),
                    Action.SET_AUTHENTICATION_RESTRICTION.onDatabase()),
            OF_WHOLE_ROLE,
            this::update),
        command(
            CommandSpec.of("dropRole", "drops a role and takes it from all who have it")
                .needs(Action.DROP_ROLE.onDatabase()),
            Set.of(),
            (call, arguments) -> {
              QualifiedName role = AccountWrites.named(call.command(), call.database());
              writes.many(call, false, edit -> writes.roles(edit).drop(role, writes.directory()));
            }),
        command(
            CommandSpec.of("dropAllRolesFromDatabase", "drops all roles of a database")
                .needs(Action.DROP_ROLE.onDatabase()),
            Set.of(),
            (call, arguments) ->
                writes.many(
                    call,
                    true,
                    edit -> writes.roles(edit).dropAll(call.database(), writes.directory()))));
  }

  private List<Command> ofParts() {
    return List.of(
        command(
            granting(CommandSpec.of("grantPrivilegesToRole", "gives a role more privileges")),
            Set.of(PRIVILEGES),
            (call, arguments) ->
                writes.role(
                    call, (edits, role) -> edits.grantPrivileges(role, somePrivileges(call)))),
        command(
            revoking(CommandSpec.of("revokePrivilegesFromRole", "takes privileges from a role")),
            Set.of(PRIVILEGES),
            (call, arguments) ->
                writes.role(
                    call, (edits, role) -> edits.revokePrivileges(role, somePrivileges(call)))),
        command(
            granting(CommandSpec.of("grantRolesToRole", "lets a role inherit from more roles")),
            Set.of(UserFields.ROLES),
            (call, arguments) ->
                writes.role(call, (edits, role) -> edits.grantRoles(role, someRoles(call)))),
        command(
            revoking(CommandSpec.of("revokeRolesFromRole", "takes inherited roles from a role")),
            Set.of(UserFields.ROLES),
            (call, arguments) ->
                writes.role(call, (edits, role) -> edits.revokeRoles(role, someRoles(call)))));
  }

  private static CommandSpec.Builder granting(CommandSpec.Named command) {
    return command.mayNeed(AccountPrivileges::grant, Action.GRANT_ROLE.onDatabase());
  }

  private static CommandSpec.Builder revoking(CommandSpec.Named command) {
    return command.mayNeed(AccountPrivileges::revoke, Action.REVOKE_ROLE.onDatabase());
  }

  /** The privileges to grant or revoke. There must be some, as for {@code someRoles}. */
  private static Grants somePrivileges(Invocation invocation) {
    Grants grants = AccountFields.privileges(invocation.command().get(PRIVILEGES));
    if (grants.byResource().isEmpty()) {
      throw UserFields.bad("the field 'privileges' must name an action");
    }
    return grants;
  }

  private void create(Invocation invocation, Arguments arguments) {
    Doc fields = fields(invocation, arguments.require(PRIVILEGES).require(UserFields.ROLES));
    writes.role(invocation, (edits, role) -> edits.create(role, fields));
  }

  private void update(Invocation invocation, Arguments arguments) {
    Doc fields = fields(invocation, arguments);
    if (fields.isEmpty()) {
      throw UserFields.bad("updateRole needs at least one field to change");
    }
    writes.role(invocation, (edits, role) -> edits.update(role, fields));
  }

  private static Doc fields(Invocation invocation, Arguments arguments) {
    DocWriter fields = new DocWriter();
    if (arguments.has(PRIVILEGES)) {
      Grants grants = AccountFields.privileges(arguments.value(PRIVILEGES));
      fields.put(PRIVILEGES, AccountFields.privilegesValue(grants));
    }
    return UserFields.rolesAndRestrictions(arguments, invocation.database(), fields).build();
  }
}
