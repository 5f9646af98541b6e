// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.catalog.CollectionEntry;

/** What one transaction may contain, and how large it may become. */
record TransactionLimits(Transactions.Settings settings, Journal journal, long allBytes) {
  /**
   * Checks whether a transaction may contain these writes, whatever others do.
   *
   * @param heapBytes the heap that the writes would use
   * @throws TapdbException when it may not, or becomes too large
   */
  void check(WritePlan plan, long heapBytes, Transaction transaction) {
    for (WritePlan.Step step : plan.steps()) {
      if (step instanceof WritePlan.DocumentStep document) {
        checkNotCapped(document.write().collection());
      } else if (step instanceof WritePlan.DefinitionStep definition) {
        checkNothingToBuild(definition, transaction);
      }
    }
    long size = transaction.bytes() + plan.bytes();
    long max = Math.min(settings.eachBytes(), journal.maxBytesAtOnce());
    if (size > max) {
      throw new TapdbException(
          ErrorCode.TRANSACTION_TOO_LARGE,
          "Total size of all transaction operations must be less than "
              + max
              + " bytes, which this node can log at once. Actual size is "
              + size);
    }
    if (transaction.heapBytes() + heapBytes > allBytes) {
      throw new TapdbException(
          ErrorCode.TRANSACTION_TOO_LARGE,
          "the documents that the transaction changes need more than the "
              + allBytes
              + " bytes of memory that transactions may hold; split it, or use a larger --memoryMB");
    }
  }

  private static void checkNotCapped(CollectionEntry collection) {
    if (collection.isCapped()) {
      throw notSupported(
          "Collection '"
              + collection.namespace()
              + "' is a capped collection. Writes in transactions are not allowed on capped"
              + " collections.");
    }
  }

  /** A collection that the transaction itself has emptied still has documents for all others. */
  private static void checkNothingToBuild(
      WritePlan.DefinitionStep definition, Transaction transaction) {
    String name = definition.command().firstName();
    if ("startIndexBuild".equals(name)
        || ("createIndexes".equals(name) && transaction.hasWrittenToExisting(definition.uuid()))) {
      throw notSupported(
          "Cannot create new indexes on existing collection "
              + definition.command().get(name).string()
              + " in a multi-document transaction.");
    }
  }

  private static TapdbException notSupported(String why) {
    return new TapdbException(ErrorCode.OPERATION_NOT_SUPPORTED_IN_TRANSACTION, why);
  }
}
