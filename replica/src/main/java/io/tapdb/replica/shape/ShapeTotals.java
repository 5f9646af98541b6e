// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.shape;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;

/** The main figures of some executions of a shape. */
public record ShapeTotals(
    long count, long micros, long maxMicros, long keys, long documents, long returned) {
  /** The figures of no execution. */
  public static final ShapeTotals NONE = new ShapeTotals(0, 0, 0, 0, 0, 0);

  /** The figures of these executions and of others. */
  public ShapeTotals plus(ShapeTotals other) {
    return new ShapeTotals(
        count + other.count,
        micros + other.micros,
        Math.max(maxMicros, other.maxMicros),
        keys + other.keys,
        documents + other.documents,
        returned + other.returned);
  }

  /**
   * The figures without those of the earlier executions.
   *
   * @param maxOfRest the longest of the others, which sums cannot tell
   */
  ShapeTotals without(ShapeTotals earlier, long maxOfRest) {
    return new ShapeTotals(
        count - earlier.count,
        micros - earlier.micros,
        maxOfRest,
        keys - earlier.keys,
        documents - earlier.documents,
        returned - earlier.returned);
  }

  /** The keys and documents that were examined. */
  public long work() {
    return keys + documents;
  }

  /** Writes the fields by which {@code indexAdvice} shows them. */
  public DocWriter write(DocWriter into) {
    return into.put("execCount", count)
        .put("totalExecMicros", micros)
        .put("maxExecMicros", maxMicros)
        .put("keysExamined", keys)
        .put("docsExamined", documents)
        .put("docsReturned", returned)
        .put("work", work());
  }

  /** Reads what {@link #write} has written. */
  public static ShapeTotals read(Doc row) {
    return new ShapeTotals(
        row.get("execCount").int64(),
        row.get("totalExecMicros").int64(),
        row.get("maxExecMicros").int64(),
        row.get("keysExamined").int64(),
        row.get("docsExamined").int64(),
        row.get("docsReturned").int64());
  }
}
