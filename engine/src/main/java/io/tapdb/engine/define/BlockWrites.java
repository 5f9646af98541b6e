// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.WriteBlock;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;

/**
 * Begins or ends a {@link WriteBlock}; the answer is whether that changed anything.
 *
 * @param reason has to be that of the present block, so that one tool does not end another's
 */
public record BlockWrites(boolean on, String reason) implements WriteTask<Boolean> {
  @Override
  public Planned<Boolean> plan(ReadView view) {
    WriteBlock present = view.catalog().writeBlock();
    if (present.isOn() && !present.reason().equals(reason)) {
      throw new TapdbException(
          ErrorCode.ILLEGAL_OPERATION,
          "user writes are blocked with the reason " + present.reason() + ", not " + reason);
    }
    PlanBuilder plan = new PlanBuilder(view);
    boolean changes = on != present.isOn();
    if (changes) {
      plan.define("admin", null, WriteBlock.command(on ? reason : null));
    }
    return new Planned<>(plan.build(), changes);
  }
}
