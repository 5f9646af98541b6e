// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.product;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.InsertManyOptions;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** A bulk load by one client of MongoDB's driver. */
public final class Batches {
  private Batches() {}

  /** Inserts all documents, in unordered batches of this size. */
  public static <T> void insert(MongoCollection<T> collection, Iterator<T> documents, int size) {
    while (documents.hasNext()) {
      List<T> batch = new ArrayList<>();
      while (documents.hasNext() && batch.size() < size) {
        batch.add(documents.next());
      }
      collection.insertMany(batch, new InsertManyOptions().ordered(false));
    }
  }
}
