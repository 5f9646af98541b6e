// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import java.io.IOException;

/** Running servers that take bulk loads of market data. */
interface BulkTarget extends AutoCloseable {
  /** Creates an empty collection, and returns when all servers have it. */
  void create(String collection);

  /** Adds documents to the collection, and returns when all servers have them. */
  void load(String collection, int documents) throws InterruptedException;

  /** Drops the collection, and returns when all servers have done so. */
  void drop(String collection);

  @Override
  void close() throws IOException;
}
