// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.cluster;

import io.tapdb.engine.catalog.DatabaseRole;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * What the roles of a set's databases say about takeovers, and about the direction of replication
 * that these have made obsolete.
 */
record Takeovers(Collection<DatabaseRole> roles) {
  /** The databases that this set writes because it has taken them over. */
  List<DatabaseRole> own() {
    return roles.stream().filter(role -> !role.isReadOnly() && role.generation() > 1).toList();
  }

  /**
   * Whether the link of this replica would bring nothing, because it has taken over all databases.
   * Once it offers one of them, its origin may have followed it and taken over in turn, which only
   * the link can find out.
   *
   * @param offers what the origin offered when this member last asked; empty if it has not
   */
  boolean leaveNothingToFollow(List<DatabaseRole> offers) {
    return !own().isEmpty()
        && own().stream().noneMatch(role -> role.kind() == DatabaseRole.Kind.CARRIED)
        && roles.stream().noneMatch(DatabaseRole::isReadOnly)
        && offers.stream().allMatch(this::isKept);
  }

  /** A database without a lineage has been left out by a user. */
  private boolean isKept(DatabaseRole offer) {
    return roles.stream()
        .filter(role -> role.database().equals(offer.database()))
        .anyMatch(role -> role.lineage() == null || role.generation() >= offer.generation());
  }

  /**
   * The databases that this origin still writes and offers, though a replica has taken them over.
   *
   * @param claims the generations of the databases that the replica has taken over
   */
  List<String> lostTo(Map<String, Long> claims) {
    return carried().stream()
        .filter(role -> claims.getOrDefault(role.database(), 0L) > role.generation())
        .map(DatabaseRole::database)
        .toList();
  }

  /** Whether a takeover has left this origin nothing that the replica would follow. */
  boolean leaveNothingToOffer(Map<String, Long> claims) {
    return carried().isEmpty()
        ? roles.stream().anyMatch(role -> role.isReadOnly() && role.generation() > 1)
        : lostTo(claims).size() == carried().size();
  }

  private List<DatabaseRole> carried() {
    return roles.stream().filter(role -> role.kind() == DatabaseRole.Kind.CARRIED).toList();
  }
}
