// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.request.QueryCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** Reads a cursor as a client does that writes between the batches. */
final class DisturbedCursor {
  private static final int MAX_RESULTS = 1000;

  private DisturbedCursor() {}

  /**
   * All results; the cursor is closed.
   *
   * @param between gets each batch but the last
   */
  static List<Doc> read(
      QueryCursor cursor, IntSupplier sizes, Operation operation, Consumer<List<Doc>> between) {
    List<Doc> found = new ArrayList<>();
    try (cursor) {
      while (!cursor.isExhausted()) {
        DocWriter array = DocWriter.array();
        cursor.fill(array, new QueryCursor.Batch(sizes.getAsInt(), 1 << 24), operation);
        List<Doc> batch = array.buildArray().doc().documents();
        found.addAll(batch);
        // a loop that meets its documents again may never end
        assertThat(found.size()).as("results").isLessThan(MAX_RESULTS);
        if (!cursor.isExhausted()) {
          cursor.detach();
          between.accept(batch);
        }
      }
    }
    return found;
  }

  static List<Integer> numbers(List<Doc> documents, String field) {
    return documents.stream().map(document -> document.get(field).int32()).toList();
  }
}
