// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.engine.catalog.CatalogMemory;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.write.TransactionRules;
import io.tapdb.engine.write.Transactions;

/**
 * The memory budgets of an engine.
 *
 * @param store budgets of versions in memory
 * @param transactions limits and rules of transactions
 * @param catalog the accounts of collections, indexes and views
 */
public record EngineSettings(
    StoreSettings store, Transactions.Settings transactions, CatalogMemory catalog) {
  /** Settings without a limit on the catalog. */
  public EngineSettings(StoreSettings store, Transactions.Settings transactions) {
    this(store, transactions, CatalogMemory.unlimited());
  }

  /** A copy whose catalog is charged to those accounts. */
  public EngineSettings withCatalog(CatalogMemory accounts) {
    return new EngineSettings(store, transactions, accounts);
  }

  /** Settings for a node with a heap of that size. */
  public static EngineSettings ofHeap(long heapBytes) {
    return ofHeap(heapBytes, TransactionRules.SOUND);
  }

  /** Settings for a heap of that size, with other rules for transactions. */
  public static EngineSettings ofHeap(long heapBytes, TransactionRules rules) {
    return new EngineSettings(
        StoreSettings.ofHeap(heapBytes), Transactions.Settings.ofHeap(heapBytes, rules));
  }
}
