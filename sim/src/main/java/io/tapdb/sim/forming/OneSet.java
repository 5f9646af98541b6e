// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.forming;

import io.tapdb.election.config.HostPort;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.member.SimMember;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bson.types.ObjectId;

/** All disks that have a configuration have one of the same set, whether their nodes run or not. */
final class OneSet implements Invariant {
  private final Map<HostPort, ObjectId> sets = new LinkedHashMap<>();

  @Override
  public List<String> after(SimMember member) {
    ObjectId id =
        member.view().config().flatMap(config -> config.settings().replicaSetId()).orElse(null);
    if (id == null || id.equals(sets.put(member.address(), id))) {
      return List.of();
    }
    return sets.values().stream().allMatch(id::equals) ? List.of() : List.of("two sets: " + sets);
  }

  @Override
  public void wiped(SimMember member) {
    sets.remove(member.address());
  }
}
