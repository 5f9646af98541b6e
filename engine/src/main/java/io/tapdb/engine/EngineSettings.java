// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.engine.catalog.CatalogMemory;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.write.Transactions;
import io.tapdb.engine.write.WriteAccounts;

/**
 * The budgets and accounts of an engine. The accounts outlive it: a node opens each of its engines
 * with the same settings.
 *
 * @param store budgets of versions in memory
 * @param transactions limits of transactions
 * @param catalog the accounts of collections, indexes and views
 * @param writes the accounts of open transactions and of what is applied
 */
public record EngineSettings(
    StoreSettings store,
    Transactions.Settings transactions,
    CatalogMemory catalog,
    WriteAccounts writes) {
  /** Settings for an engine that is alone in a heap of that size. */
  public static EngineSettings ofHeap(long heapBytes) {
    return new EngineSettings(
        StoreSettings.ofHeap(heapBytes),
        Transactions.Settings.ofHeap(heapBytes),
        CatalogMemory.unlimited(),
        WriteAccounts.ofHeap(heapBytes));
  }
}
