// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import io.tapdb.document.expression.ParseContext;
import io.tapdb.testkit.Seeds;

/** An operation that counts its checks, can be stopped, and has a limited amount of memory. */
public final class CountingOperation implements Operation {
  private final WorkMeter meter = new WorkMeter(this);
  private final Reservation memory;
  private final QueryMemory held;
  private long checks;
  private boolean stopped;

  public CountingOperation() {
    this(Long.MAX_VALUE);
  }

  public CountingOperation(long memoryBytes) {
    this.memory = MemoryAccount.root("operations", memoryBytes).open();
    this.held = new QueryMemory(memory);
  }

  /** Makes every later check fail. */
  public void stop() {
    stopped = true;
  }

  public long checks() {
    return checks;
  }

  public ParseContext parsing() {
    return new ParseContext(this, 0, Seeds.random(1));
  }

  @Override
  public void checkForInterrupt() {
    checks++;
    if (stopped) {
      throw new TapdbException(ErrorCode.INTERRUPTED, "stopped");
    }
  }

  @Override
  public WorkMeter meter() {
    return meter;
  }

  @Override
  public Reservation memory() {
    return memory;
  }

  @Override
  public QueryMemory queryMemory() {
    return held;
  }
}
