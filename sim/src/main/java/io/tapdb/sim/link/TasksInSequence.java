// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import io.tapdb.document.TimestampOrder;
import io.tapdb.engine.link.LinkMark;
import io.tapdb.oplog.OpTime;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.invariant.LogMatching;
import io.tapdb.sim.member.SimMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The marks of links in the committed log of their target. As an invariant: every entry that
 * changes a copy has a mark, since a log may be cut after any entry; and the numbers of a link's
 * tasks neither repeat nor jump.
 */
public final class TasksInSequence implements Invariant {
  private final Map<String, Long> tasks = new HashMap<>();
  private final Map<String, Long> positions = new TreeMap<>();
  private final Map<String, Long> furthest = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();

  TasksInSequence(LogMatching book) {
    book.onCommit(
        (opTime, entry) -> {
          if (entry.has(LinkMark.FIELD)) {
            add(opTime, LinkMark.decode(entry.get(LinkMark.FIELD).doc()));
          } else if (entry.get("ns").string().startsWith(LinkOperator.COPIES + ".")
              && !entry.get("op").string().equals("c")) {
            problems.add(opTime + " changes a copy and has no mark: " + entry);
          }
        });
  }

  private void add(OpTime opTime, LinkMark mark) {
    if (mark.set() == null) {
      tasks.remove(mark.link());
      positions.remove(mark.link());
      furthest.remove(mark.link());
      return;
    }
    if (mark.set().has("ts")) {
      positions.put(mark.link(), mark.set().get("ts").int64());
      furthest.merge(mark.link(), mark.set().get("ts").int64(), TimestampOrder::later);
    }
    if (mark.set().has("task")) {
      long task = mark.set().get("task").int64();
      Long before = tasks.put(mark.link(), task);
      if (before != null && task != before + 1) {
        problems.add(mark.link() + " has task " + task + " after " + before + ", in " + opTime);
      }
    }
  }

  /** The committed position of the link that a reader's name ends with; 0 if it begins again. */
  long positionOf(String reader) {
    return of(reader, positions);
  }

  /** The furthest position that this link has ever committed; 0 for none. */
  long furthestOf(String reader) {
    return of(reader, furthest);
  }

  private static long of(String reader, Map<String, Long> positions) {
    return positions.entrySet().stream()
        .filter(link -> reader.endsWith(link.getKey()))
        .mapToLong(Map.Entry::getValue)
        .reduce(0, TimestampOrder::later);
  }

  @Override
  public List<String> after(SimMember member) {
    return problems;
  }
}
