// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.transaction;

import java.time.Duration;

/** One of two kinds of work whose costs are compared. */
public interface Work {
  /** One operation of a client. */
  void run() throws Exception;

  /** Called before an interval of this work. */
  default void begin() {}

  /** Called after an interval of this work. */
  default void end() {}

  /** The CPU time used so far by the processes that count. */
  Duration cpuTime();
}
