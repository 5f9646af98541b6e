// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.forming;

import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.MemberList;
import io.tapdb.election.message.NodeReport;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The outcome of asking some hosts once for their reports.
 *
 * @param reports of those that answered, sorted by host
 * @param silent why each of the others did not, likewise
 */
public record Survey(Map<HostPort, NodeReport> reports, Map<HostPort, String> silent) {
  /** Nobody has been asked. */
  public static final Survey NONE = new Survey(Map.of(), Map.of());

  public Survey {
    reports = sorted(reports);
    silent = sorted(silent);
  }

  /** The order is the same on every node, and has db-9 before db-10. */
  private static <T> Map<HostPort, T> sorted(Map<HostPort, T> byHost) {
    Map<HostPort, T> copy =
        new TreeMap<>(
            Comparator.comparing(
                HostPort::toString,
                Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())));
    copy.putAll(byHost);
    return Collections.unmodifiableMap(copy);
  }

  /** The hosts whose report is of that kind. */
  public List<HostPort> hosts(Predicate<NodeReport> kind) {
    return reports.keySet().stream().filter(host -> kind.test(reports.get(host))).toList();
  }

  /** The hosts at which that process has answered. */
  public List<HostPort> namesOf(NodeReport node) {
    return hosts(report -> report.processId().equals(node.processId()));
  }

  /** Whom to ask next: also the members that the list lacks, since one may be the primary. */
  public List<HostPort> next(MemberList listed) {
    Stream<HostPort> named =
        listed.hosts().stream()
            .filter(reports::containsKey)
            .flatMap(host -> reports.get(host).config().stream())
            .flatMap(config -> MemberList.of(config).hosts().stream());
    return Stream.concat(listed.hosts().stream(), named).distinct().toList();
  }

  boolean hasAsked(HostPort host) {
    return reports.containsKey(host) || silent.containsKey(host);
  }

  String silence() {
    return silent.entrySet().stream()
        .map(each -> each.getKey() + " (" + each.getValue() + ")")
        .collect(Collectors.joining(", ", "no answer from ", ""));
  }
}
