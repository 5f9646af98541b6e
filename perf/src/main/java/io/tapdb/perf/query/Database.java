// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.query;

import java.util.List;
import org.bson.BsonDocument;

/** One side of the comparison. */
interface Database {
  /** Adds documents to {@code prices} or {@code securities}. */
  void insert(String collection, List<BsonDocument> documents);

  /** Builds the index on {@code SecurityID}. */
  void index();

  /** Drops that index. */
  void dropIndex();

  /** Finishes what loading has left to do in the background. */
  void settle();

  /** Receives all results, and returns the sum of their numbers. */
  long ask(Question question, int security);
}
