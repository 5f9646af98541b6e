// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.watch;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * The table of the members' activity. Where it does not fit, the less important columns are
 * missing.
 */
final class MemberTable {
  /** Enough for all columns. */
  static final int FULL_WIDTH = 132;

  private static final int HOST_WIDTH = 22;
  private static final int SHORTEST_HOST = 15;
  private static final int ROLE_WIDTH = 9;
  private static final double NO_LIMIT = 1e9;

  /**
   * A column after host and role.
   *
   * @param min its width in a narrow table
   * @param rank 1 is the most important column
   * @param cell its text, from the activity and the lag of a member
   */
  private record Column(
      String title,
      int width,
      int min,
      int rank,
      BiFunction<MemberActivity, String, String> cell) {}

  private static final List<Column> COLUMNS =
      List.of(
          new Column("insert", 7, 6, 3, (pace, lag) -> whole(pace.perSecond("opcounters.insert"))),
          new Column("query", 7, 5, 2, (pace, lag) -> whole(pace.perSecond("opcounters.query"))),
          new Column("update", 7, 6, 4, (pace, lag) -> whole(pace.perSecond("opcounters.update"))),
          new Column("delete", 7, 6, 5, (pace, lag) -> whole(pace.perSecond("opcounters.delete"))),
          new Column(
              "command", 7, 7, 6, (pace, lag) -> whole(pace.perSecond("opcounters.command"))),
          new Column("applied", 7, 7, 7, (pace, lag) -> whole(pace.applied())),
          new Column("queue", 6, 5, 9, (pace, lag) -> whole(pace.figure("queues.underWay"))),
          new Column(
              "ticket", 6, 6, 12, (pace, lag) -> whole(pace.figure("queues.waitingForTicket"))),
          new Column("limit", 8, 6, 8, (pace, lag) -> limit(pace)),
          new Column("lag s", 7, 5, 1, (pace, lag) -> lag),
          new Column("rd ms", 6, 5, 11, (pace, lag) -> tenths(pace.latencyMillis("reads"))),
          new Column("wr ms", 6, 5, 10, (pace, lag) -> tenths(pace.latencyMillis("writes"))),
          new Column(
              "cache%",
              6, 6, 13, (pace, lag) -> pace.cacheHits() < 0 ? "-" : whole(pace.cacheHits())));

  private final int width;
  private final boolean full;
  private final int hostWidth;
  private final List<Column> columns;

  /**
   * A table for these members.
   *
   * @param width the number of characters in a line
   */
  MemberTable(int width, Collection<String> hosts) {
    this.width = width;
    this.full = width >= FULL_WIDTH;
    int longest = hosts.stream().mapToInt(String::length).max().orElse(0);
    this.hostWidth = full ? HOST_WIDTH : Math.min(longest, Math.max(SHORTEST_HOST, width / 4));
    this.columns = full ? COLUMNS : fitting();
  }

  /** All columns, as programs read them. */
  static MemberTable full() {
    return new MemberTable(FULL_WIDTH, Set.of());
  }

  private List<Column> fitting() {
    int left = width - hostWidth - 1 - ROLE_WIDTH;
    Set<Column> fitting = new HashSet<>();
    for (Column each : COLUMNS.stream().sorted(Comparator.comparingInt(Column::rank)).toList()) {
      left -= 1 + each.min;
      if (left < 0) {
        break;
      }
      fitting.add(each);
    }
    return COLUMNS.stream().filter(fitting::contains).toList();
  }

  String head() {
    StringBuilder line = start("member", "role");
    columns.forEach(each -> add(each, each.title, line));
    return cut(line);
  }

  String line(String host, MemberActivity pace, Lag lag) {
    StringBuilder line = start(host, pace.role());
    if (!pace.isSilent()) {
      String behind = lag.of(host, Lag.Stage.APPLIED);
      columns.forEach(each -> add(each, each.cell.apply(pace, behind), line));
    }
    return cut(line);
  }

  private StringBuilder start(String host, String role) {
    String shown = host;
    if (!full && host.length() > hostWidth) {
      // both ends tell members apart
      int end = hostWidth / 2;
      shown = host.substring(0, hostWidth - end - 1) + "…" + host.substring(host.length() - end);
    }
    return new StringBuilder(
        String.format(Locale.ROOT, "%-" + hostWidth + "s %-" + ROLE_WIDTH + "s", shown, role));
  }

  private void add(Column column, String cell, StringBuilder line) {
    int cells = full ? column.width : column.min;
    line.append(' ').append(" ".repeat(Math.max(0, cells - cell.length()))).append(cell);
  }

  private String cut(StringBuilder line) {
    return full ? line.toString() : line.substring(0, Math.min(line.length(), width));
  }

  /** The number of writes a second that flow control admits, or a dash if it does not throttle. */
  static String limit(MemberActivity pace) {
    double limit = pace.figure("flowControl.targetRateLimit");
    return limit >= NO_LIMIT || limit == 0 ? "-" : whole(limit);
  }

  private static String whole(double number) {
    return String.format(Locale.ROOT, "%.0f", number);
  }

  private static String tenths(double number) {
    return String.format(Locale.ROOT, "%.1f", number);
  }
}
