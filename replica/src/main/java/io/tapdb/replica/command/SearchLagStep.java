// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.searchindex.SearchSummary;
import io.tapdb.replica.port.OperationTimes;
import io.tapdb.replica.port.Workers;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Delays the writes to a collection whose search indexes have fallen far behind, the longer the
 * further. Other collections do not notice.
 *
 * @param isOn whether flow control is enabled
 */
public record SearchLagStep(Supplier<SearchSummary> search, BooleanSupplier isOn, Workers workers)
    implements Step {
  private static final Set<String> WRITES = Set.of("insert", "update", "findAndModify");
  private static final long MILLIS_PER_SECOND_OF_LAG = 20;
  private static final long MAX_MILLIS = 2000;

  @Override
  public boolean pass(Invocation invocation, Steps.Rest rest) {
    // a transaction that waits would keep others from its documents
    if (!invocation.spec().writes() || invocation.transactionUse() != null) {
      return true;
    }
    Map<Namespace, Long> overloaded = search.get().overloaded();
    if (overloaded.isEmpty()
        || !WRITES.contains(invocation.spec().name())
        || !isOn.getAsBoolean()) {
      return true;
    }
    Value target = invocation.command().get(invocation.command().firstName());
    Long lag =
        target.isString()
            ? overloaded.get(new Namespace(invocation.database(), target.string()))
            : null;
    if (lag == null) {
      return true;
    }
    long millis = MILLIS_PER_SECOND_OF_LAG * (1 + lag - SearchSummary.OVERLOAD_SECONDS);
    invocation.onWorker(false);
    workers.schedule(
        Math.clamp(invocation.operation().millisLeft(), 0, Math.min(millis, MAX_MILLIS)),
        () -> {
          invocation.operation().ended(OperationTimes.Part.TICKET);
          rest.resume(invocation);
        });
    return false;
  }
}
