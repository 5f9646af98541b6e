// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.replica.concern.ReadConcern;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.port.Limits;

/** The options of queries, by the limits and parameters of the node and the request's fields. */
public record QueryOptions(Limits limits, Parameters parameters, ReadConcern concern) {
  /** The options of a query that sees the newest data. */
  public FindRequest.Options newest(boolean allowDiskUse, boolean tailable) {
    return new FindRequest.Options(
            allowDiskUse, tailable, !parameters.notablescan.get(), sortBytes(allowDiskUse))
        .withJoinBytes(sortBytes(true))
        .withColumns(parameters.columnCache.get());
  }

  /** Whether a query may spill to disk. */
  public boolean allowsDisk(Arguments request) {
    return request.flag("allowDiskUse", parameters.allowDiskUseByDefault.get());
  }

  /** The memory of one sort. One that can spill does so early, and leaves the memory to others. */
  public long sortBytes(boolean allowDiskUse) {
    long max = parameters.sortMemoryBytes.get();
    return allowDiskUse ? Math.min(limits.sortBytes(), max) : max;
  }

  /** The options of a query that has the read concern and the collation of its request. */
  public FindRequest.Options reading(Arguments request, boolean allowDiskUse, boolean tailable) {
    return newest(allowDiskUse, tailable)
        .withAt(concern.at(request.document()))
        .withCollation(collation(request));
  }

  /** The collation of a request or statement; null if it has none. */
  public static Collation collation(Arguments request) {
    return Collation.parse(request.value(Collation.FIELD), null);
  }

  /** Where a short request or statement runs: the first use of a collation reads files. */
  public static Placement placement(Doc request) {
    return Collation.isLoaded(request.get(Collation.FIELD))
        ? Placement.INLINE_IF_IN_MEMORY
        : Placement.WORKER;
  }

  /** The documents that a write statement is for: a filter and perhaps a hint. */
  public FindRequest target(Namespace namespace, Doc filter, Value hint) {
    return FindRequest.of(namespace, filter, newest(true, false)).withHint(hint);
  }

  /** Refuses a batch of write statements that is empty or too large. */
  public void checkBatch(int statements) {
    int max = limits.batchStatements();
    if (statements == 0 || statements > max) {
      throw new TapdbException(
          ErrorCode.INVALID_LENGTH,
          "Write batch sizes must be between 1 and "
              + max
              + ". Got "
              + statements
              + " operations.");
    }
  }
}
