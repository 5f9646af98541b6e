// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.explorer;

import java.util.List;
import java.util.Locale;

/**
 * Something that one member does, alone or with another.
 *
 * @param text says it, with {@code %d} for the ids
 */
record Step(String text, int one, int other, Step.Action action) {
  /** Returns the next state, or null if the step is not possible; throws for a violation. */
  interface Action {
    ModelState take(ModelState state, Node one, Node other);
  }

  static void addForEach(List<Step> steps, int members, String text, Action action) {
    for (int id = 0; id < members; id++) {
      steps.add(new Step(text, id, id, action));
    }
  }

  static void addForPairs(List<Step> steps, int members, String text, Action action) {
    for (int one = 0; one < members; one++) {
      for (int other = 0; other < members; other++) {
        if (one != other) {
          steps.add(new Step(text, one, other, action));
        }
      }
    }
  }

  ModelState take(ModelState state) {
    return action.take(state, state.nodes().get(one), state.nodes().get(other));
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, text, one, other);
  }
}
