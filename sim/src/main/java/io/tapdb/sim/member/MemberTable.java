// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.member;

import io.tapdb.election.view.CoreView;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A run as a table: a row for each event that changed a member, with a column for each member: its
 * role and term, and the last, the durable and the committed entry of its log.
 *
 * <p>The title row is repeated every few rows, so that the end of the table can be read alone. A
 * host that was never in a set has an empty cell.
 */
public final class MemberTable {
  /** Explains the columns, for the help of the command. */
  public static final String LEGEND =
      "role and term (P primary, p primary that takes no writes yet, S secondary, A arbiter, I"
          + " initial sync, R recovering, B rollback, U not initiated, X removed, N standalone, -"
          + " not running), then the last, durable and committed entry as SECONDS:INCREMENT since"
          + " the start (= the same as the last one, :INCREMENT in the same second)";

  private static final int WIDTH = 22;
  private static final int MAX_UNDER_TITLE = 40;

  private final Consumer<String> lines;
  private final List<SimMember> members;
  private final long startDate;
  private List<String> shown = List.of();
  private int columns;
  private int rowsUnderTitle;

  /** A table whose rows go to that listener as they are made. */
  public MemberTable(List<SimMember> members, long startDate, Consumer<String> lines) {
    this.startDate = startDate;
    this.members = members;
    this.lines = lines;
  }

  /** Adds a row if some member has changed since the last one. */
  public void update(long millis) {
    List<String> cells = new ArrayList<>();
    for (SimMember member : members) {
      cells.add(cell(member));
      if (cells.size() > columns && !cells.getLast().isEmpty()) {
        columns = cells.size();
        rowsUnderTitle = 0;
      }
    }
    if (cells.equals(shown) || columns == 0) {
      return;
    }
    shown = cells;
    if (rowsUnderTitle++ % MAX_UNDER_TITLE == 0) {
      row("ms", members.subList(0, columns).stream().map(member -> "m" + member.place()).toList());
    }
    row(Long.toString(millis), cells);
  }

  private void row(String first, List<String> cells) {
    String rest =
        cells.stream()
            .map(cell -> String.format(Locale.ROOT, "  %-" + WIDTH + "s", cell))
            .collect(Collectors.joining());
    lines.accept(String.format(Locale.ROOT, "%6s%s", first, rest).stripTrailing());
  }

  private String cell(SimMember member) {
    if (!member.isRunning()) {
      return "-";
    }
    Oplog log = member.log();
    OpTime last = log.last();
    char role = role(member);
    if (role == 'U' && last.equals(OpTime.NULL)) {
      return "";
    }
    return Character.toString(role)
        + member.view().term()
        + " "
        + (last.equals(OpTime.NULL) ? "none" : full(last))
        + " "
        + relative(log.durable(), last)
        + " "
        + relative(member.committed(), last);
  }

  private static char role(SimMember member) {
    if (!member.isInSet()) {
      return 'N';
    }
    CoreView.Role role = member.view().core().role();
    return switch (role.state()) {
      case PRIMARY -> role.phase() == CoreView.LeaderPhase.WRITABLE ? 'P' : 'p';
      case SECONDARY -> 'S';
      case ARBITER -> 'A';
      case STARTUP2 -> 'I';
      case RECOVERING -> 'R';
      case ROLLBACK -> 'B';
      case STARTUP -> 'U';
      case REMOVED -> 'X';
      case UNKNOWN, DOWN -> '?';
    };
  }

  private String relative(OpTime point, OpTime last) {
    if (point.equals(last)) {
      return "=";
    }
    if (point.equals(OpTime.NULL)) {
      return "none";
    }
    boolean sameSecond = seconds(point) == seconds(last);
    return sameSecond ? ":" + increment(point) : full(point);
  }

  private String full(OpTime point) {
    return seconds(point) + ":" + increment(point);
  }

  private long seconds(OpTime point) {
    return (point.timestamp() >>> Integer.SIZE) - startDate / 1000;
  }

  private static long increment(OpTime point) {
    return point.timestamp() & 0xffff_ffffL;
  }
}
