// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.health;

import io.tapdb.document.bson.Value;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.life.model.InjectedFaults.Lasting;
import io.tapdb.sim.set.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The conditions of {@link Guarantee#AVAILABILITY} during one day: which members can serve, and
 * whether they are enough.
 */
final class ServiceConditions {
  /** The states of healing in which a primary keeps its role, whatever its damage breaks. */
  private static final Set<String> LIKE_LAST_COPY =
      Set.of("off", "noSource", "sourceDiffers", "stranded");

  /** All of the day, because a change takes effect only once the members can follow it. */
  private final List<Configuration> configs = new ArrayList<>();

  /** The members that depend on another for their data, until they are ready. */
  private final Set<String> incomplete = new TreeSet<>();

  private List<Lasting> faults = List.of();
  private boolean hasUnfitPrimary;

  /** The conditions of a repaired set. */
  ServiceConditions(Configuration config) {
    configs.add(config);
  }

  private static boolean disables(Lasting fault) {
    return switch (fault.kind()) {
      case LOW_DISK_SPACE, SILENT_CORRUPTION, SEARCH_FILE_LOSS -> false;
      default -> !fault.isBenign();
    };
  }

  private List<Lasting> disabling() {
    return faults.stream().filter(ServiceConditions::disables).toList();
  }

  /** Takes the present faults; true if one that disables a member has begun or ended. */
  boolean update(List<Lasting> present, Predicate<String> isReady) {
    List<Lasting> before = disabling();
    faults.stream()
        .filter(fault -> fault.kind().isOfData() && !present.contains(fault))
        .forEach(replaced -> incomplete.add(replaced.host()));
    incomplete.removeIf(isReady);
    faults = present;
    return !disabling().equals(before);
  }

  /** Takes what the members say. */
  void update(Survey survey) {
    survey.findings().stream()
        .filter(finding -> finding.is("tooStale"))
        .forEach(finding -> incomplete.add(finding.subject()));
    hasUnfitPrimary = disabling().stream().anyMatch(fault -> stopsPrimary(fault, survey));
    Configuration before = configs.getLast();
    if (!survey.config().equals(before)) {
      incomplete.addAll(survey.config().hosts(member -> !before.hosts().contains(member.host())));
      configs.add(survey.config());
    }
  }

  /** A primary does not hand over for a slow processor. */
  private static boolean stopsPrimary(Lasting fault, Survey survey) {
    String host = fault.host();
    boolean isPrimary = survey.inState("PRIMARY").contains(host);
    return switch (fault.kind()) {
      // it may not answer in time
      case STARVATION ->
          isPrimary
              || survey.reports().stream()
                  .anyMatch(report -> report.get("primary").sameBytes(Value.of(host)));
      case STORE_DAMAGE, OPLOG_DAMAGE ->
          isPrimary
              && survey.says(
                  host,
                  each -> each.subject().equals(host) && LIKE_LAST_COPY.contains(each.healing()));
      default -> false;
    };
  }

  /** Whether a member may still work and fail later, as when its last oplog segment fills up. */
  boolean hasLatentFault() {
    return disabling().stream()
        .map(Lasting::kind)
        .anyMatch(kind -> kind != FaultKind.DEAD_HOST && kind != FaultKind.LASTING_PARTITION);
  }

  /**
   * Whether the set has to serve. A member with a closed port can neither lead nor be asked for its
   * vote, but it still fetches and acknowledges writes.
   */
  boolean hold(Predicate<String> isRunning) {
    Set<String> unable = new TreeSet<>(incomplete);
    Set<String> closed = new TreeSet<>();
    disabling()
        .forEach(
            fault -> (fault.kind() == FaultKind.CLOSED_PORT ? closed : unable).add(fault.host()));
    Predicate<String> acknowledges = isRunning.and(host -> !unable.contains(host));
    Predicate<String> elects = acknowledges.and(host -> !closed.contains(host));
    return !hasUnfitPrimary
        && configs.stream()
            .allMatch(config -> config.canElectWith(elects) && config.canCommitWith(acknowledges));
  }
}
