// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.report;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The report of a set, merged from those of its members. What is replicated is shown as the primary
 * has it; each member adds its collections and links in {@code local}, and what its rollbacks lost.
 */
final class SetReport {
  private final List<Doc> members;
  private final Doc leading;
  private final List<String> spares;
  private final ReportScope scope;

  /**
   * Some collections with their readers.
   *
   * @param next the last name, if more follow
   */
  record Page(List<Doc> collections, List<Doc> readers, Optional<String> next) {}

  /**
   * Merges reports.
   *
   * @param reports that of this member first, which counts if no primary has answered
   * @param spares the hosts of the spare members
   */
  SetReport(List<Doc> reports, List<String> spares, ReportScope scope) {
    this.scope = scope;
    this.spares = spares;
    this.leading =
        reports.stream()
            .filter(report -> report.get("writable").bool())
            .max(Comparator.comparingLong(report -> Numbers.toLong(report.get("term"))))
            .orElse(reports.getFirst());
    this.members = reports.stream().sorted(Comparator.comparing(SetReport::host)).toList();
  }

  private static String host(Doc report) {
    return report.get("host").string();
  }

  private static boolean isLocal(Doc row, String field) {
    return row.get(field).string().startsWith("local.");
  }

  /** The rows that count: all of the leading member, and the local ones of the others. */
  private List<Doc> counted(Doc report, String array, String field) {
    return rows(report, array).stream()
        .filter(row -> host(report).equals(host(leading)) || isLocal(row, field))
        .toList();
  }

  List<Doc> links() {
    return merged("links", "target");
  }

  private List<Doc> readers() {
    return merged("readers", "target");
  }

  private List<Doc> merged(String array, String field) {
    return members.stream()
        .flatMap(report -> counted(report, array, field).stream())
        .sorted(Comparator.comparing(row -> row.get(field).string()))
        .toList();
  }

  List<Doc> collections() {
    Map<String, List<String>> holders = new TreeMap<>();
    Map<String, Long> lost = new TreeMap<>();
    for (Doc report : members) {
      for (Doc row : report.get("collections").doc().documents()) {
        String name = row.get("ns").string();
        holders.computeIfAbsent(name, any -> new ArrayList<>()).add(host(report));
      }
      for (Doc row : report.get("lost").doc().documents()) {
        lost.merge(row.get("ns").string(), Numbers.toLong(row.get("documents")), Long::sum);
      }
    }
    Map<String, Long> readers = new TreeMap<>();
    readers().forEach(reader -> readers.merge(reader.get("ns").string(), 1L, Long::sum));
    Set<String> linked = ReportScope.namedBy(links(), readers());
    Set<String> listed = new HashSet<>();
    List<Doc> all = new ArrayList<>();
    for (Doc report : Stream.concat(Stream.of(leading), others()).toList()) {
      // only a member with a link into local knows that the origin is linked
      for (Doc row :
          scope.linkedOnly() ? rows(report, "collections") : counted(report, "collections", "ns")) {
        String name = row.get("ns").string();
        boolean isLocal = isLocal(row, "ns");
        if ((scope.linkedOnly() && !linked.contains(name)) || (!isLocal && !listed.add(name))) {
          continue;
        }
        DocWriter merged =
            new DocWriter()
                .copyAll(row)
                .putCount("readers", readers.getOrDefault(name, 0L))
                .putCount("lost", lost.getOrDefault(name, 0L))
                .put("writer", isLocal ? host(report) : writer());
        if (!scope.linkedOnly()) {
          List<String> hosts = isLocal ? List.of(host(report)) : holders.get(name);
          hosts.forEach(merged.openArray("members")::add);
          hosts.stream().filter(spares::contains).forEach(merged.close().openArray("spares")::add);
          merged.close();
        }
        all.add(merged.build());
      }
    }
    all.sort(
        Comparator.comparing(SetReport::name).thenComparing(row -> row.get("writer").string()));
    return all;
  }

  private Stream<Doc> others() {
    return members.stream().filter(report -> !host(report).equals(host(leading)));
  }

  private String writer() {
    return leading.get("writable").bool() ? host(leading) : "";
  }

  private static List<Doc> rows(Doc report, String array) {
    return report.get(array).doc().documents();
  }

  private static String name(Doc row) {
    return row.get("ns").string();
  }

  /**
   * The first of those collections in the scope that every part has reached, as far as they fit
   * into that many bytes with their readers. Those of one name stay together.
   */
  Page page(List<Doc> collections, long room) {
    Optional<String> next =
        members.stream()
            .map(report -> report.get(ReportScope.NEXT))
            .filter(Value::isString)
            .map(Value::string)
            .min(Comparator.naturalOrder());
    List<Doc> readers = readers();
    NavigableMap<String, Long> bytes = new TreeMap<>();
    Stream.concat(collections.stream(), readers.stream())
        .forEach(row -> bytes.merge(name(row), MemberReport.bytesOf(List.of(row)), Long::sum));
    NavigableMap<String, Long> wanted = bytes.tailMap(scope.after(), false);
    long left = room;
    long count = 0;
    String last = "";
    for (Map.Entry<String, Long> each : wanted.entrySet()) {
      left -= each.getValue();
      if (isAfter(each.getKey(), next)) {
        break;
      } else if (count == scope.limit() || (count > 0 && left < 0)) {
        next = Optional.of(last);
        break;
      }
      last = each.getKey();
      count++;
    }
    return new Page(within(collections, next), within(readers, next), next);
  }

  private List<Doc> within(List<Doc> rows, Optional<String> last) {
    return rows.stream()
        .filter(row -> name(row).compareTo(scope.after()) > 0 && !isAfter(name(row), last))
        .toList();
  }

  private static boolean isAfter(String name, Optional<String> last) {
    return last.isPresent() && name.compareTo(last.get()) > 0;
  }
}
