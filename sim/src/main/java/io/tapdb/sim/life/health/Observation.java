// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.health;

import io.tapdb.sim.life.model.InjectedFaults.Lasting;
import io.tapdb.sim.life.model.Reply;
import io.tapdb.sim.set.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What the members say of their health, beside what requests have met at the same time.
 *
 * @param write the outcome of a majority write
 * @param reads the outcome of a read on each member with data that is ready
 * @param faults the lasting faults of all hosts
 */
record Observation(
    Survey survey,
    Reply write,
    List<Reply> reads,
    List<Lasting> faults,
    Predicate<String> isRunning) {
  private static final int OUT_OF_DISK_SPACE = 14031;

  /** Findings that tell of a failure, but neither of its cause nor of a member. */
  private static final Set<String> SYMPTOMS =
      Set.of("writesWaitForMembers", "flowControl", "noPrimaryYet", "linkWaits", "linkStopped");

  /** What a primary reports for every member. */
  private static final Set<String> RELAYED =
      Set.of("filesDamaged", "readErrors", "searchIndexRebuilding");

  /** Where the reports are untrue. Each text stays the same for as long as its cause lasts. */
  List<String> contradictions() {
    List<String> found = new ArrayList<>();
    if (!write.isOk()) {
      checkFailedWrite(found);
    }
    survey.config().hosts(Configuration.Member::hasData).forEach(host -> checkReports(host, found));
    reads.forEach(read -> checkReady(read, found));
    for (String host : survey.config().hosts()) {
      checkDead(host, found);
      checkClosed(host, found);
      survey.inState("PRIMARY").forEach(primary -> checkRelayed(host, primary, found));
    }
    return found;
  }

  private void checkFailedWrite(List<String> found) {
    for (Reply report : survey.reports()) {
      if (report.isTrue("healthy")) {
        found.add(report.host() + " reports a healthy set, but majority writes fail");
      }
      boolean isFull =
          write.code() == OUT_OF_DISK_SPACE
              || write.number("writeErrors.0.code") == OUT_OF_DISK_SPACE;
      if (isFull && report.host().equals(write.host()) && !report.isTrue("writesStopped")) {
        found.add(report.host() + " refuses writes for a full disk, but does not report that");
      }
    }
    // no finding names a member that is slow, but answers heartbeats within their timeout
    boolean isStarved =
        survey.config().hosts().stream().anyMatch(host -> has(host, FaultKind.STARVATION));
    if (!isStarved
        && !survey.reports().isEmpty()
        && survey.problems().stream().map(Finding::problem).allMatch(SYMPTOMS::contains)) {
      found.add("majority writes fail, but no finding names a cause or a member");
    }
  }

  private void checkReports(String host, List<String> found) {
    if (isRunning.test(host)
        && isResponsive(host)
        && survey.reports().stream().map(Reply::host).noneMatch(host::equals)
        && survey.failures().stream()
            .filter(this::lacksUsers)
            .map(Reply::host)
            .noneMatch(host::equals)) {
      found.add(host + " runs, but does not report its health");
    }
  }

  /** A member whose data are missing or unreadable cannot check a login. */
  private boolean lacksUsers(Reply failure) {
    boolean isReady = reads.stream().map(Reply::host).anyMatch(failure.host()::equals);
    return failure.isFailedLogin() && (!isReady || hasUnreadableData(failure.host()));
  }

  private void checkReady(Reply read, List<String> found) {
    String host = read.host();
    // a damaged member that stays in service fails the reads that meet the damage
    if (!read.isOk() && !hasUnreadableData(host) && !has(host, FaultKind.STARVATION)) {
      found.add(host + " is ready, but fails reads with code " + read.code());
    }
    // the report is older than the probe, so an answered read overrules it
    if (!read.isOk() && survey.inState("STARTUP2", "RECOVERING", "ROLLBACK").contains(host)) {
      found.add(host + " is ready, but neither primary nor secondary");
    }
  }

  private void checkDead(String host, List<String> found) {
    for (String other : survey.inState("PRIMARY", "SECONDARY")) {
      if (has(host, FaultKind.DEAD_HOST)
          && !survey.says(other, each -> each.is("memberDown") && each.names(host))) {
        found.add(other + " does not report that " + host + " is down");
      }
    }
  }

  /** If a closed port is the only fault, all members hear from its host, and can tell. */
  private void checkClosed(String host, List<String> found) {
    if (faults.size() > 1 || !has(host, FaultKind.CLOSED_PORT) || !isRunning.test(host)) {
      return;
    }
    for (Finding each : survey.findings()) {
      if (each.is("memberDown") && each.subject().equals(host)) {
        found.add(each.reporter() + " takes " + host + " for down, whose port is only closed");
      }
      if (each.is("noPrimaryYet")) {
        found.add(each.reporter() + " expects an election that does not come");
      }
    }
  }

  private void checkRelayed(String host, String primary, List<String> found) {
    if (!isResponsive(host) || !isResponsive(primary)) {
      return;
    }
    if (survey.inState("STARTUP2", "RECOVERING", "ROLLBACK").contains(host)
        && !survey.says(primary, each -> each.names(host))) {
      found.add("the primary does not report that " + host + " is out of service");
    }
    for (Finding own : survey.findings()) {
      Predicate<Finding> same =
          each ->
              each.is(own.problem())
                  && each.subject().equals(host)
                  && each.healing().equals(own.healing());
      if (own.reporter().equals(host)
          && own.subject().equals(host)
          && RELAYED.contains(own.problem())
          && !survey.says(primary, same)) {
        found.add(
            "the primary does not report " + own.problem() + " " + own.healing() + " of " + host);
      }
    }
  }

  private boolean isResponsive(String host) {
    return !has(host, FaultKind.LASTING_PARTITION)
        && !has(host, FaultKind.CLOSED_PORT)
        && !has(host, FaultKind.STARVATION);
  }

  private boolean has(String host, FaultKind kind) {
    return faults.stream().anyMatch(fault -> fault.host().equals(host) && fault.kind() == kind);
  }

  private boolean hasUnreadableData(String host) {
    return faults.stream()
        .filter(fault -> fault.kind() == FaultKind.STORE_DAMAGE && !fault.isBenign())
        .anyMatch(fault -> fault.host().equals(host));
  }
}
