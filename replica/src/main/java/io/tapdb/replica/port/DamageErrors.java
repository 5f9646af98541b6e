// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.TapdbException;

/** What becomes of work that has met damaged files. */
public interface DamageErrors {
  /** Records the damage and returns the error; null if the failure has another cause. */
  TapdbException errorFor(Throwable failure);

  /** Runs a task once clients no longer choose this member, or soon if they will go on. */
  default void whenRetryGoesElsewhere(Runnable task) {
    task.run();
  }
}
