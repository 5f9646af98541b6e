// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Operation;
import io.tapdb.document.WorkMeter;

/**
 * One write that the node makes by itself, with the validators and indexes that users have defined.
 * Nobody can kill it, but its work is metered, so that the lane can leave a costly one to a worker.
 */
final class OwnOperation implements Operation {
  private final WorkMeter meter = new WorkMeter(this);

  @Override
  public void checkForInterrupt() {}

  @Override
  public WorkMeter meter() {
    return meter;
  }
}
