// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.healing;

import io.tapdb.sim.life.model.InjectedFaults.Lasting;
import io.tapdb.sim.life.model.LogLine;
import io.tapdb.sim.set.FaultKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A copy that a damaged member has begun. It is judged when it is in place, since only then the log
 * tells a healing from an operator's resync.
 */
final class HealingCopy {
  /** A member that learns of a difference needs a moment to interrupt its copy. */
  private static final long REACTION_MILLIS = 8000;

  private static final Set<FaultKind> WITHOUT_ROOM =
      Set.of(FaultKind.LOW_DISK_SPACE, FaultKind.FULL_DISK);

  private final boolean isForOldEntries;
  private final boolean lacksRoom;

  /** A copy that begins now; {@code isForStore} if the member has reported damage in its store. */
  HealingCopy(long millis, List<Lasting> ofHost, boolean isForStore) {
    this.isForOldEntries =
        !isForStore
            && ofHost.stream()
                .anyMatch(fault -> fault.kind() == FaultKind.OPLOG_DAMAGE && fault.isBenign());
    this.lacksRoom =
        isForStore
            && ofHost.stream()
                .anyMatch(
                    fault -> WITHOUT_ROOM.contains(fault.kind()) && fault.sinceMillis() < millis);
  }

  /** What harm the healing has done, given since when the member has suspected each host. */
  Optional<String> healed(LogLine line, Map<String, Long> suspectedMillis) {
    if (isForOldEntries) {
      return Optional.of("damage in flushed oplog entries has cost a copy");
    }
    if (line.attributes().get("keptStore").bool()) {
      return Optional.empty();
    }
    if (lacksRoom) {
      return Optional.of("a copy has begun on a disk without room for it");
    }
    long known =
        line.millis() - suspectedMillis.getOrDefault(line.text("syncSource"), line.millis());
    return known > REACTION_MILLIS
        ? Optional.of("a store was replaced by one that was known to differ")
        : Optional.empty();
  }
}
