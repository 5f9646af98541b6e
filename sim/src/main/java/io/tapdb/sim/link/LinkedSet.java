// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import io.tapdb.sim.invariant.LogMatching;
import io.tapdb.sim.invariant.RecordHistory;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.time.ProcessRun;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One of two sets.
 *
 * @param hosts where its members may run
 * @param history the states of its collections
 * @param links what its links have committed
 * @param operator the process of its administrator
 * @param primary gives its writable primary, or null
 */
public record LinkedSet(
    List<SimMember> hosts,
    LogMatching book,
    RecordHistory history,
    TasksInSequence links,
    ProcessRun operator,
    Supplier<SimMember> primary) {
  /** A set that has not started yet. */
  public static LinkedSet of(
      List<SimMember> hosts, LogMatching book, ProcessRun operator, Supplier<SimMember> primary) {
    return new LinkedSet(
        hosts, book, new RecordHistory(book), new TasksInSequence(book), operator, primary);
  }

  /** How links name it. */
  String uri() {
    return uri(hosts);
  }

  static String uri(List<SimMember> hosts) {
    return hosts.stream()
        .map(host -> host.address().toString())
        .collect(Collectors.joining(",", "tapdb://", ""));
  }

  boolean hasHostAt(int place) {
    return place >= hosts.getFirst().place() && place <= hosts.getLast().place();
  }
}
