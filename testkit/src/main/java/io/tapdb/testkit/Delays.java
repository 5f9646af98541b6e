// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Time that is part of a test's input: the moment of a kill, the pace of a client, the length of a
 * slow operation. No result may depend on it being long enough; to wait, use {@link Eventually}.
 */
public final class Delays {
  private Delays() {}

  public static void inject(Duration length) {
    LockSupport.parkNanos(length.toNanos());
  }
}
