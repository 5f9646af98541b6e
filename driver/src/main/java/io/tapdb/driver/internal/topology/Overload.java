// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.topology;

import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.internal.wire.Refusals;

/**
 * When a command is sent again that an overloaded server has refused without starting it.
 *
 * <p>That is safe for every command, also for those that are not retried otherwise. So unlike in
 * MongoDB's drivers, which also give up sooner, {@code retryWrites} and {@code retryReads} do not
 * switch it off.
 */
final class Overload {
  private static final int MAX_RETRIES = 5;
  private static final int FIRST_PAUSE_MILLIS = 100;

  /** Beyond this number of refused commands, retries would add to the overload. */
  private static final int MAX_WAITING = 1000;

  private Overload() {}

  /**
   * Whether to send the command again.
   *
   * @param refusals how often it has been refused before
   * @param waiting number of commands that wait for a retry
   */
  static boolean allowsRetry(TapCommandException failure, int refusals, int waiting) {
    return Refusals.isOverload(failure) && refusals < MAX_RETRIES && waiting < MAX_WAITING;
  }

  /**
   * Time before the next attempt.
   *
   * @param jitter a random number from 0 to 1
   */
  static int pauseMillis(int refusals, double jitter) {
    return (int) (jitter * (FIRST_PAUSE_MILLIS << refusals));
  }
}
