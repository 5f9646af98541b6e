// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.explorer;

import io.tapdb.election.explorer.ModelState.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;

/**
 * Visits every state that a set can reach within bounds. It goes breadth first, so the first trace
 * to a violation is a shortest one. The steps decide by the rules of the product.
 */
final class Explorer {
  /** The steps that have led to a state, the last one first. */
  private record Trace(Trace before, Step step) {}

  private record Open(ModelState state, Trace trace) {}

  private final ModelState start;
  private final Bounds bounds;
  private final List<Step> steps = new ArrayList<>();

  /** The fingerprints of the visited states, with open addressing; 0 is a free place. */
  private long[] seen = new long[1 << 12];

  private int states;

  Explorer(ModelState start, Bounds bounds) {
    this.start = start;
    this.bounds = bounds;
    int members = start.nodes().size();
    new ElectionSteps(bounds).addTo(steps, members);
    new ReplicationSteps(bounds).addTo(steps, members);
    new DiskSteps(bounds).addTo(steps, members);
    new ConfigSteps(bounds).addTo(steps, members);
  }

  /**
   * Returns the number of states.
   *
   * @throws AssertionError with the trace to a violation
   */
  int explore() {
    Queue<Open> open = new ArrayDeque<>(List.of(new Open(start, null)));
    isNew(start.fingerprint(bounds));
    while (!open.isEmpty()) {
      Open from = open.remove();
      for (Step step : steps) {
        ModelState next = take(step, from);
        if (next != null && isNew(next.fingerprint(bounds))) {
          open.add(new Open(next, new Trace(from.trace(), step)));
        }
      }
    }
    return states;
  }

  private ModelState take(Step step, Open from) {
    try {
      return step.take(from.state());
    } catch (Violation found) {
      throw new AssertionError(found.getMessage() + ":\n" + show(from.trace()) + step, found);
    }
  }

  private String show(Trace last) {
    List<Step> taken = new ArrayList<>();
    for (Trace each = last; each != null; each = each.before()) {
      taken.add(each.step());
    }
    ModelState state = start;
    StringBuilder text = new StringBuilder(line("at first", state));
    for (Step step : taken.reversed()) {
      state = step.take(state);
      text.append(line(step, state));
    }
    return text.toString();
  }

  private static String line(Object what, ModelState state) {
    return String.format(Locale.ROOT, "%-52s %s\n", what, state);
  }

  private boolean isNew(long fingerprint) {
    if (!put(seen, fingerprint)) {
      return false;
    }
    if (++states > seen.length / 4 * 3) {
      long[] larger = new long[2 * seen.length];
      for (long each : seen) {
        if (each != 0) {
          put(larger, each);
        }
      }
      seen = larger;
    }
    return true;
  }

  private static boolean put(long[] table, long fingerprint) {
    int place = (int) fingerprint & (table.length - 1);
    while (table[place] != 0 && table[place] != fingerprint) {
      place = (place + 1) & (table.length - 1);
    }
    boolean isFree = table[place] == 0;
    table[place] = fingerprint;
    return isFree;
  }
}
