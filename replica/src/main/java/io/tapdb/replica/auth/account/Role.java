// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.replica.identity.Grants;
import io.tapdb.replica.identity.QualifiedName;
import java.util.List;

/**
 * A role, built in or defined by a user.
 *
 * @param grants its own privileges
 * @param roles those that it inherits from directly
 */
public record Role(
    QualifiedName name, Grants grants, List<QualifiedName> roles, Restrictions restrictions) {
  /** The collection of all roles that are not built in. */
  public static final Namespace STORED = new Namespace("admin", "system.roles");

  /**
   * Reads a stored role.
   *
   * @throws TapdbException if the document is malformed
   */
  public static Role parse(Doc stored) {
    QualifiedName name = AccountFields.storedName(stored, "role");
    return new Role(
        name,
        AccountFields.storedPrivileges(stored.get("privileges")),
        AccountFields.roles(stored.get("roles"), name.database()),
        Restrictions.parse(stored.get(AccountFields.RESTRICTIONS)));
  }
}
