// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.Operation;
import io.tapdb.engine.catalog.ReadView;

/** A task that is cancelled when its request has been killed. */
public record StoppableTask<R>(WriteTask<R> task, Operation operation) implements WriteTask<R> {
  @Override
  public Planned<R> plan(ReadView view) {
    operation.checkForInterrupt();
    return task.plan(view);
  }

  @Override
  public void blocked() {
    task.blocked();
  }

  @Override
  public long assuredBytes() {
    return task.assuredBytes();
  }
}
