// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.set;

import io.tapdb.harness.load.Targets;
import java.util.Arrays;
import java.util.Locale;
import org.bson.Document;

/** The interruptions of writes, in seconds, over repeated losses of the primary in the same way. */
public final class WriteInterruptions {
  private static final double MEDIAN_OF_KILLED = 1;
  private static final double MEDIAN_OF_STEP_DOWN = 0.3;

  /** Time allowed for the election and the first write, in addition to the timeout. */
  private static final double BEYOND_TIMEOUT = 2;

  private final double[] ascending;

  /** The interruptions, in any order; at least one. */
  public WriteInterruptions(double... seconds) {
    ascending = seconds.clone();
    Arrays.sort(ascending);
  }

  double median() {
    return ascending[ascending.length / 2];
  }

  double mean() {
    return Arrays.stream(ascending).average().orElseThrow();
  }

  double longest() {
    return ascending[ascending.length - 1];
  }

  /**
   * Compares them with the targets.
   *
   * @param name name of the case
   * @param shape shape of the set, which determines the timeout
   */
  public void judge(Targets targets, String name, PrimaryLoss loss, SetShape shape) {
    double timeout = shape.electionTimeoutSeconds() + BEYOND_TIMEOUT;
    if (loss == PrimaryLoss.STEP_DOWN) {
      targets.atMost(name + ": median", MEDIAN_OF_STEP_DOWN, median(), " s");
    } else if (loss == PrimaryLoss.FREEZE) {
      targets.atMost(name + ": longest", timeout, longest(), " s");
    } else if (shape.detectsDeadProcess()) {
      targets.below(name + ": median", MEDIAN_OF_KILLED, median(), " s");
      // no round may wait for the timeout
      targets.atMost(name + ": longest", BEYOND_TIMEOUT, longest(), " s");
    } else {
      targets.below(name + ": mean", timeout, mean(), " s");
    }
  }

  public Document toDocument() {
    return new Document("medianSeconds", median())
        .append("meanSeconds", mean())
        .append("mostSeconds", longest());
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "median %.3f s, mean %.3f s, most %.3f s", median(), mean(), longest());
  }
}
