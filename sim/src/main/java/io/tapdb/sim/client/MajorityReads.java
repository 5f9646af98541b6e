// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.client;

import io.tapdb.sim.invariant.LogMatching;
import io.tapdb.sim.time.ProcessRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes acknowledged by a majority and values read at {@code majority} are committed by then, so
 * they never vanish. The values that one process returns for a document never go back to those of
 * earlier entries.
 *
 * <p>The values may be old: a primary that was replaced and does not know it yet returns its last
 * committed state. So reads of different processes are not compared.
 */
public final class MajorityReads {
  private record Place(ProcessRun run, int document) {}

  private record Seen(int place, long at) {}

  private final LogMatching book;
  private final Map<Place, Seen> seen = new HashMap<>();
  private final List<String> problems = new ArrayList<>();

  /** Checks against these logs. */
  public MajorityReads(LogMatching book) {
    this.book = book;
  }

  /** The violations found so far. */
  public List<String> problems() {
    return problems;
  }

  void acknowledged(HistoryEvent event) {
    if (event.kind() != HistoryEvent.Kind.DELETE && book.committedPlace(event.value()) < 0) {
      problems.add(
          "acknowledged by a majority and not committed: "
              + event
              + ", where the last committed entry is "
              + book.lastCommitted());
    }
  }

  /** A read between these times returned a value. */
  void shown(ProcessRun run, int document, long value, long begun, long ended) {
    int place = book.committedPlace(value);
    if (place < 0) {
      problems.add(
          "a read at majority on m"
              + run.owner()
              + " showed document "
              + document
              + " with value "
              + value
              + ", which is not committed");
      return;
    }
    Place where = new Place(run, document);
    Seen before = seen.get(where);
    if (before == null || before.place() <= place) {
      seen.put(where, new Seen(place, ended));
    } else if (before.at() <= begun) {
      problems.add(
          "reads at majority on m"
              + run.owner()
              + " went back to value "
              + value
              + " of document "
              + document);
    }
  }
}
