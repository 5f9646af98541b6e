// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.explorer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * One state of a set. There is no time, and a lost message is one whose step never happens. Votes
 * and reports stay valid as long as a member would act on them, so the states that follow include
 * their delays and repetitions.
 *
 * @param committed the longest log that was ever committed
 * @param committedIn the term of the primary that committed it; one of an older term may lack it
 * @param led a bit for each term that has had a leader
 * @param faults how many disks and oplogs were lost
 */
record ModelState(List<Node> nodes, String committed, long committedIn, int led, int faults) {
  /** A step breaks a rule that must always hold. */
  static final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Violation(String message) {
      super(message);
    }
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new Violation(otherwise);
    }
  }

  ModelState with(Node node) {
    List<Node> changed = new ArrayList<>(nodes);
    changed.set(node.id, node);
    return new ModelState(changed, committed, committedIn, led, faults);
  }

  ModelState withCommitted(String log, long term) {
    return new ModelState(nodes, log, term, led, faults);
  }

  boolean wasLed(long term) {
    return (led & 1 << term) != 0;
  }

  ModelState withLed(long term) {
    return new ModelState(nodes, committed, committedIn, led | 1 << term, faults);
  }

  ModelState withFault() {
    return new ModelState(nodes, committed, committedIn, led, faults + 1);
  }

  /** Mostly the same for states that differ only in the ids of their members. */
  long fingerprint(Bounds bounds) {
    Node[] sorted = nodes.toArray(Node[]::new);
    Arrays.sort(sorted, Comparator.comparingLong(node -> node.fingerprint(bounds)));
    Fingerprint print = new Fingerprint().add(committed).add(committedIn).add(faults);
    print.add(bounds.has(Bounds.Kind.LOST_DISK) ? led : 0);
    for (Node node : sorted) {
      print.add(node.fingerprint(bounds));
      int settled = bounds.reconfigurations() > 0 ? 0 : node.common(committed);
      for (Node other : sorted) {
        node.addAbout(other.id, settled, print);
      }
    }
    return print.bits();
  }

  @Override
  public String toString() {
    return nodes + ", committed [" + committed + "]";
  }
}
