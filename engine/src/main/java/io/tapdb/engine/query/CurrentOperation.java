// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.CostlySearch;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.Reservation;
import io.tapdb.document.Scripts;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;

/** The operation of the request that a cursor currently serves; the cursor outlives requests. */
public final class CurrentOperation implements Operation {
  private final WorkMeter meter = new WorkMeter(this);
  private final QueryMemory held;
  private Operation current;

  public CurrentOperation(Operation first) {
    this.current = first;
    this.held = new QueryMemory(first.memory());
  }

  public void pass(Operation next) {
    current = next;
    held.continueIn(next.memory());
  }

  /** Until the next one is passed, the cursor pays for what is held, and no request is kept. */
  void detach() {
    held.handOver();
    current = Operation.UNSTOPPABLE;
  }

  @Override
  public void checkForInterrupt() {
    // through its meter, which may limit the work
    current.meter().checkNow();
  }

  @Override
  public WorkMeter meter() {
    return meter;
  }

  @Override
  public Reservation memory() {
    return current.memory();
  }

  @Override
  public QueryMemory queryMemory() {
    return held;
  }

  @Override
  public long now(long millis) {
    return current.now(millis);
  }

  @Override
  public long clusterTime() {
    return current.clusterTime();
  }

  @Override
  public boolean bypassesWriteBlock() {
    return current.bypassesWriteBlock();
  }

  @Override
  public void checkJavaScript(AnyErrorCode code) {
    current.checkJavaScript(code);
  }

  @Override
  public Scripts scripts() {
    return current.scripts();
  }

  @Override
  public Value userRoles() {
    return current.userRoles();
  }

  @Override
  public void plan(Object plan) {
    current.plan(plan);
  }

  @Override
  public void examined(long keys, long documents) {
    current.examined(keys, documents);
  }

  @Override
  public void searched(CostlySearch search) {
    current.searched(search);
  }

  @Override
  public void sorted() {
    current.sorted();
  }

  @Override
  public void tried(long work) {
    current.tried(work);
  }

  @Override
  public void countOnce(Runnable count) {
    current.countOnce(count);
  }
}
