// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.search;

import io.tapdb.sim.life.model.Reply;
import io.tapdb.sim.set.FaultKind;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What all hosts show at about one moment, judged by the manual's rules for rebuilds. Members need
 * some seconds to learn of each other, so only a problem that persists is a violation.
 *
 * @param isAfterFullDisk whether a disk was full so recently that its member may get no handover
 */
record RebuildSurvey(List<Host> hosts, boolean isAfterFullDisk) {
  private static final Set<FaultKind> ISOLATING =
      Set.of(FaultKind.LASTING_PARTITION, FaultKind.CLOSED_PORT, FaultKind.STARVATION);

  /**
   * One host.
   *
   * @param search the outcome of a search with {@code secondaryPreferred}
   * @param faults its lasting faults
   */
  record Host(Reply hello, Reply search, boolean isReady, Set<FaultKind> faults) {
    boolean isPrimary() {
      return hello.isTrue("isWritablePrimary");
    }

    boolean isSecondary() {
      return hello.isTrue("secondary");
    }

    /** With another fault the build may have failed, and a failed build is no rebuild. */
    boolean rebuilds() {
      return SearchErrors.lacksIndex(search) && faults.equals(Set.of(FaultKind.SEARCH_FILE_LOSS));
    }

    boolean canStandIn() {
      return isSecondary()
          && !hello.isTrue("hidden")
          && !hello.body().has("secondaryDelaySecs")
          && search.isOk()
          && faults.isEmpty();
    }

    /** Whether it lacks nothing but its indexes, or is no member. */
    boolean isOtherwiseSound() {
      return faults.stream().allMatch(FaultKind.SEARCH_FILE_LOSS::equals)
          && hello.isOk()
          && (isPrimary()
              || isSecondary()
              || hello.isTrue("arbiterOnly")
              || !hello.body().has("setName"));
    }
  }

  Optional<String> problem() {
    return hosts.stream()
        .filter(Host::rebuilds)
        .flatMap(
            host ->
                problemOf(host)
                    .map(what -> host.hello().host() + " rebuilds its search indexes, but " + what)
                    .stream())
        .findFirst();
  }

  private Optional<String> problemOf(Host host) {
    if (host.isSecondary() && host.isReady()) {
      return Optional.of("is ready");
    }
    if (host.isSecondary() && isConnected() && hosts.stream().anyMatch(Host::canStandIn)) {
      if (!host.hello().isTrue("hidden")) {
        return Optional.of("is offered to drivers beside a secondary that has them");
      }
      if (host.search().code() != SearchErrors.RETRY_ELSEWHERE) {
        return Optional.of("does not send drivers elsewhere: " + host.search());
      }
    }
    if (host.isPrimary()
        && !isAfterFullDisk
        && isOtherwiseSound()
        && hosts.stream()
            .anyMatch(other -> other.canStandIn() && !other.hello().isTrue("passive"))) {
      return Optional.of("stays primary beside an electable member that has them");
    }
    return Optional.empty();
  }

  private boolean isConnected() {
    return hosts.stream().allMatch(host -> Collections.disjoint(host.faults(), ISOLATING));
  }

  /** Whether rebuilds are all that is wrong with the set. */
  boolean isOtherwiseSound() {
    return hosts.stream().allMatch(Host::isOtherwiseSound);
  }
}
