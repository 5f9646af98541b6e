// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.modify.DocumentEdit;
import io.tapdb.replica.identity.Grants;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.identity.Resource;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** The changes of roles. Each throws a {@link TapdbException} if it is not possible. */
public final class RoleEdits {
  private static final String PRIVILEGES = "privileges";

  private final DocumentEdit edit;
  private final RandomGenerator random;

  public RoleEdits(DocumentEdit edit, RandomGenerator random) {
    this.edit = edit;
    this.random = random;
  }

  /**
   * Adds a role.
   *
   * @param fields those of its document from {@code privileges} on
   */
  public void create(QualifiedName name, Doc fields) {
    UserEdits.checkName(name, "role");
    if (name.database().equals(AccountFields.EXTERNAL)) {
      throw AccountFields.bad("the database $external cannot have a role");
    }
    if (BuiltinRoles.has(name)) {
      throw AccountFields.bad("the name " + name + " is that of a built-in role");
    }
    if (exists(name)) {
      throw new TapdbException(ErrorCode.ROLE_EXISTS, "the role " + name + " already exists");
    }
    check(name, fields);
    AuthSchema.complete(edit, random);
    edit.createIfMissing(Role.STORED, UserEdits.uniqueIndex("role"));
    DocWriter stored = new DocWriter().put("_id", name.id());
    edit.put(Role.STORED, name.write(stored, "role").copyAll(fields).build());
  }

  /** Replaces fields of a role's document. */
  public void update(QualifiedName name, Doc fields) {
    Doc stored = stored(name);
    check(name, fields);
    edit.put(Role.STORED, AccountFields.replaced(stored, fields));
  }

  public void grantPrivileges(QualifiedName name, Grants granted) {
    putPrivileges(name, privilegesOf(name).add(granted));
  }

  public void revokePrivileges(QualifiedName name, Grants revoked) {
    putPrivileges(name, privilegesOf(name).remove(revoked));
  }

  private Grants.Builder privilegesOf(QualifiedName name) {
    return new Grants.Builder().add(Role.parse(stored(name)).grants());
  }

  private void putPrivileges(QualifiedName name, Grants.Builder grants) {
    update(
        name,
        new DocWriter().put(PRIVILEGES, AccountFields.privilegesValue(grants.build())).build());
  }

  public void grantRoles(QualifiedName name, List<QualifiedName> granted) {
    Doc stored = stored(name);
    checkInherited(name, granted);
    Set<QualifiedName> roles = UserEdits.rolesOf(name, stored);
    roles.addAll(granted);
    edit.put(Role.STORED, AccountFields.withRoles(stored, roles));
  }

  public void revokeRoles(QualifiedName name, List<QualifiedName> revoked) {
    edit.put(Role.STORED, without(name, stored(name), revoked));
  }

  /** The document of a user or role without some roles, each of which it has or could have. */
  Doc without(QualifiedName holder, Doc stored, List<QualifiedName> revoked) {
    Set<QualifiedName> roles = UserEdits.rolesOf(holder, stored);
    for (QualifiedName role : revoked) {
      if (!roles.remove(role) && !exists(role)) {
        throw notFound(role);
      }
    }
    return AccountFields.withRoles(stored, roles);
  }

  /**
   * Takes a role from all who have it, and then drops it. If the edit becomes full before, the role
   * stays for the next one, so nobody is ever left with a role that does not exist.
   *
   * @param directory a recent one, which knows who has the role
   * @return how many roles it has dropped
   */
  public int drop(QualifiedName name, UserDirectory directory) {
    stored(name);
    return drop(Set.of(name.id()), directory);
  }

  /** The same for all roles of a database. */
  public int dropAll(String database, UserDirectory directory) {
    return drop(
        new LinkedHashSet<>(UserEdits.idsIn(edit.stored(), Role.STORED, database)), directory);
  }

  private int drop(Set<String> ids, UserDirectory directory) {
    directory.forEachHolder(
        ids,
        edit.stored(),
        (collection, holder) -> {
          Value id = holder.get("_id");
          if (id.isString() && !(collection.equals(Role.STORED) && ids.contains(id.string()))) {
            strip(collection, holder, ids);
          }
        });
    int dropped = 0;
    for (String id : ids) {
      if (edit.isFull()) {
        break;
      }
      edit.remove(Role.STORED, id);
      dropped++;
    }
    return dropped;
  }

  private void strip(Namespace collection, Doc holder, Set<String> ids) {
    if (edit.isFull()) {
      return;
    }
    Set<QualifiedName> roles;
    try {
      String kind = collection.equals(User.STORED) ? "user" : "role";
      roles = UserEdits.rolesOf(AccountFields.storedName(holder, kind), holder);
    } catch (TapdbException malformed) {
      // such a document grants nothing, and must not keep the role from being dropped
      return;
    }
    if (roles.removeIf(role -> ids.contains(role.id()))) {
      edit.put(collection, AccountFields.withRoles(holder, roles));
    }
  }

  /** Checks that roles exist and can be given to a user or role. */
  void checkGrantable(Collection<QualifiedName> roles) {
    for (QualifiedName role : roles) {
      if (role.equals(BuiltinRoles.SYSTEM)) {
        throw AccountFields.bad(
            "the role " + role + " is for members of the set and cannot be granted");
      }
      if (!exists(role)) {
        throw notFound(role);
      }
    }
  }

  private void check(QualifiedName name, Doc fields) {
    if (fields.has(PRIVILEGES)) {
      for (Resource resource :
          AccountFields.privileges(fields.get(PRIVILEGES)).byResource().keySet()) {
        checkReach(name, resource.database(), "have a privilege on " + resource);
      }
    }
    if (fields.has("roles")) {
      checkInherited(name, AccountFields.roles(fields.get("roles"), name.database()));
    }
  }

  private void checkInherited(QualifiedName name, List<QualifiedName> roles) {
    roles.forEach(role -> checkReach(name, role.database(), "inherit from " + role));
    if (roles.contains(name) || Inheritance.of(roles, this::find).roles().contains(name)) {
      throw new TapdbException(
          ErrorCode.INVALID_ROLE_MODIFICATION, "the role " + name + " would inherit from itself");
    }
    checkGrantable(roles);
  }

  private static void checkReach(QualifiedName name, String database, String what) {
    if (!name.database().equals(AccountFields.ADMIN) && !name.database().equals(database)) {
      throw new TapdbException(
          ErrorCode.INVALID_ROLE_MODIFICATION,
          "the role "
              + name
              + " cannot "
              + what
              + ": only roles in admin reach beyond their own database");
    }
  }

  private boolean exists(QualifiedName role) {
    return BuiltinRoles.has(role) || edit.stored().find(Role.STORED, role.id()) != null;
  }

  private Role find(QualifiedName role) {
    Doc stored = edit.stored().find(Role.STORED, role.id());
    return stored == null ? null : Role.parse(stored);
  }

  private Doc stored(QualifiedName name) {
    if (BuiltinRoles.has(name)) {
      throw new TapdbException(
          ErrorCode.INVALID_ROLE_MODIFICATION,
          "the role " + name + " is built in and cannot be changed or dropped");
    }
    Doc stored = edit.stored().find(Role.STORED, name.id());
    if (stored == null) {
      throw notFound(name);
    }
    return stored;
  }

  private static TapdbException notFound(QualifiedName role) {
    QualifiedName inAdmin = new QualifiedName(role.name(), AccountFields.ADMIN);
    String hint = BuiltinRoles.has(inAdmin) ? "; the built-in role is " + inAdmin : "";
    return new TapdbException(
        ErrorCode.ROLE_NOT_FOUND, "the role " + role + " does not exist" + hint);
  }
}
