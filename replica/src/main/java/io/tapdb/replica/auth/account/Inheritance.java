// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import io.tapdb.replica.identity.Grants;
import io.tapdb.replica.identity.QualifiedName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All that follows from having some roles.
 *
 * @param roles those roles and the ones that they inherit from, as far as they exist
 * @param grants the sum of their privileges
 * @param restrictions those of each role that has any; a login has to meet all
 */
public record Inheritance(
    List<QualifiedName> roles, Grants grants, List<Restrictions> restrictions) {

  /**
   * Follows roles to their ends; a cycle, which only a direct write can make, does no harm.
   *
   * @param defined finds a role that is not built in, or gives null
   */
  public static Inheritance of(List<QualifiedName> direct, Function<QualifiedName, Role> defined) {
    Set<QualifiedName> seen = new HashSet<>();
    Deque<QualifiedName> open = new ArrayDeque<>(direct);
    List<QualifiedName> roles = new ArrayList<>();
    Grants.Builder grants = new Grants.Builder();
    List<Restrictions> restrictions = new ArrayList<>();
    while (!open.isEmpty()) {
      QualifiedName name = open.remove();
      if (!seen.add(name) || name.equals(BuiltinRoles.SYSTEM)) {
        continue;
      }
      Role role = BuiltinRoles.has(name) ? BuiltinRoles.find(name) : defined.apply(name);
      if (role != null) {
        roles.add(name);
        grants.add(role.grants());
        open.addAll(role.roles());
        if (!role.restrictions().isEmpty()) {
          restrictions.add(role.restrictions());
        }
      }
    }
    return new Inheritance(List.copyOf(roles), grants.build(), List.copyOf(restrictions));
  }

  /** These restrictions after those of the user or role itself, if it has any. */
  public List<Restrictions> restrictionsWith(Restrictions own) {
    return own.isEmpty()
        ? restrictions
        : Stream.concat(Stream.of(own), restrictions.stream()).toList();
  }
}
