// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos;

import io.tapdb.harness.set.SetShape;

/** The kinds of sets to test. */
public enum SetKind {
  /** A primary and two secondaries. */
  PSS,
  /** A primary, a secondary and an arbiter. */
  PSA,
  /** Five members with data. */
  FIVE;

  SetShape shape() {
    return switch (this) {
      case PSS -> SetShape.of(3);
      case PSA -> SetShape.of(3).withArbiter();
      case FIVE -> SetShape.of(5);
    };
  }

  /** How many members may have faults at a time, so that the others can still elect a primary. */
  int victims() {
    return (shape().members() - 1) / 2;
  }
}
