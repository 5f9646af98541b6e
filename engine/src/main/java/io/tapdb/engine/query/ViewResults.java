// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Operation;
import io.tapdb.document.aggregate.PathValues;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import java.util.regex.Pattern;

/** Makes the answers of {@code count} and {@code distinct} from the aggregation on a view. */
public final class ViewResults {
  /** A path that means the same in a projection: without positions and dollar signs. */
  private static final Pattern PLAIN_PATH =
      Pattern.compile("[^.$0-9\\x00][^.\\x00]*(\\.[^.$0-9\\x00][^.\\x00]*){0,15}");

  private ViewResults() {}

  /** The result of {@link ResolvedView#count}; closes the cursor. */
  public static long count(QueryCursor results, Operation operation) {
    long[] count = new long[1];
    results.drain(operation, row -> count[0] = Numbers.toLong(row.get("count")));
    return count[0];
  }

  /** The request for only the field with that path, so that index keys may be enough. */
  public static FindRequest forDistinct(FindRequest request, String path) {
    if (!PLAIN_PATH.matcher(path).matches()) {
      return request;
    }
    DocWriter projection = new DocWriter().put(path, 1);
    boolean ofId = FieldPath.of(path).first().equals("_id");
    return request.withProjection((ofId ? projection : projection.put("_id", 0)).build());
  }

  /** The distinct values at a path of the results, as an array; closes the cursor. */
  public static Value distinct(
      QueryCursor results, String path, Collation collation, Operation operation) {
    try (DistinctValues values = new DistinctValues(collation, operation)) {
      FieldPath at = FieldPath.of(path);
      results.drain(operation, row -> PathValues.each(row, at, values::add));
      return values.toArray();
    }
  }
}
