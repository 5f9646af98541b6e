// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.request.QueryCursor;
import java.util.function.Consumer;

/** Makes the answers of {@code count} and {@code distinct} from the aggregation on a view. */
public final class ViewResults {
  private static final QueryCursor.Batch BATCH = new QueryCursor.Batch(1000, 1 << 20);

  private ViewResults() {}

  /** The result of {@link ResolvedView#count}; closes the cursor. */
  public static long count(QueryCursor results, Operation operation) {
    long[] count = new long[1];
    drain(results, operation, row -> count[0] = Numbers.toLong(row.get("count")));
    return count[0];
  }

  /** The distinct values at a path of the results, as an array; closes the cursor. */
  public static Value distinct(
      QueryCursor results, String path, Collation collation, Operation operation) {
    try (DistinctValues values = new DistinctValues(collation, operation)) {
      FieldPath at = FieldPath.of(path);
      drain(results, operation, row -> PathValues.each(row, at, values::add));
      return values.toArray();
    }
  }

  private static void drain(QueryCursor results, Operation operation, Consumer<Doc> receiver) {
    try (results) {
      while (!results.isExhausted()) {
        DocWriter batch = DocWriter.array();
        results.fill(batch, BATCH, operation);
        FieldCursor row = batch.buildArray().doc().fields();
        while (row.next()) {
          receiver.accept(row.value().doc());
        }
      }
    }
  }
}
