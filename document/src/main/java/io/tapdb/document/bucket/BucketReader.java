// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;

/**
 * Takes the measurements out of one of MongoDB's buckets.
 *
 * <p>A bucket is {@code {_id, control: {version, min, max, count}, meta, data}}, where {@code data}
 * has a column for each top-level field. In version 1 that is a document whose names are row
 * numbers; in versions 2 and 3 it is a {@link CompressedColumn}.
 */
public final class BucketReader {
  private static final int COLUMN_SUBTYPE = 7;

  /** A hundred times what MongoDB puts into a bucket. */
  private static final int MAX_ROWS = 100_000;

  private final String timeField;
  private final String metaField;

  /** For a collection with these fields; the meta field may be null. */
  public BucketReader(String timeField, String metaField) {
    this.timeField = timeField;
    this.metaField = metaField;
  }

  /**
   * The measurements in the bucket's order, each as MongoDB returns it: time, meta, other fields.
   *
   * @param bucket well-formed BSON
   * @throws TapdbException if the bucket is damaged, or inflates beyond what MongoDB writes
   */
  public List<Doc> measurements(Doc bucket) {
    return measurements(bucket, WorkMeter.NONE, bytes -> {});
  }

  /** The same, with the work metered and the memory charged as it grows. */
  public List<Doc> measurements(Doc bucket, WorkMeter meter, LongConsumer charge) {
    Unpacking unpacking = new Unpacking(bucket.get("_id"), meter, charge);
    Doc control = part(bucket, "control", unpacking);
    Map<String, Column> columns =
        columns(part(bucket, "data", unpacking), isCompressed(control, unpacking), unpacking);
    Column times = columns.remove(timeField);
    unpacking.require(times != null, "it has no column for the time field");
    Value meta = bucket.get("meta");
    unpacking.require(
        metaField != null || meta.isMissing(), "it has meta, but the collection has no metaField");
    unpacking.require(!columns.containsKey(metaField), "it has a column for the meta field");

    List<Doc> measurements = new ArrayList<>();
    for (Value time = times.next(); time != null; time = times.next()) {
      unpacking.require(time.type() == BsonTypes.DATE, "a time is not a date");
      unpacking.require(
          measurements.size() < MAX_ROWS, "it inflates to more than " + MAX_ROWS + " measurements");
      DocWriter row = new DocWriter().put(timeField, time).put(metaField, meta);
      columns.forEach(
          (name, column) -> {
            unpacking.cell();
            row.put(name, Objects.requireNonNullElse(column.next(), Value.MISSING));
          });
      unpacking.allocate(row.size());
      measurements.add(row.build());
    }
    columns.values().forEach(column -> requireEnd(column, unpacking));
    Value count = control.get("count");
    unpacking.require(
        count.isMissing() || BsonOrder.equal(count, Value.of(measurements.size())),
        "control.count is not the number of its times");
    unpacking.require(!measurements.isEmpty(), "it has no measurements");
    return measurements;
  }

  private static Doc part(Doc bucket, String name, Unpacking unpacking) {
    Value part = bucket.get(name);
    unpacking.require(part.isDocument(), "it has no document '" + name + "'");
    return part.doc();
  }

  private static boolean isCompressed(Doc control, Unpacking unpacking) {
    for (int version = 1; version <= 3; version++) {
      if (BsonOrder.equal(control.get("version"), Value.of(version))) {
        return version > 1;
      }
    }
    throw unpacking.refusal("control.version is not 1, 2 or 3");
  }

  private static Map<String, Column> columns(Doc data, boolean compressed, Unpacking unpacking) {
    Map<String, Column> columns = new LinkedHashMap<>();
    for (FieldCursor field = data.fields(); field.next(); ) {
      Value value = field.value();
      unpacking.require(
          compressed
              ? value.type() == BsonTypes.BINARY && value.binarySubtype() == COLUMN_SUBTYPE
              : value.isDocument(),
          "a column is not of the kind that control.version names");
      unpacking.column(field.nameLength());
      Column column =
          compressed ? new CompressedColumn(value, unpacking) : new PlainColumn(value, unpacking);
      unpacking.require(columns.put(field.name(), column) == null, "a column occurs twice");
    }
    return columns;
  }

  private static void requireEnd(Column column, Unpacking unpacking) {
    for (Value rest = column.next(); rest != null; rest = column.next()) {
      unpacking.cell();
      unpacking.require(rest.isMissing(), "a column has a value without a time");
    }
  }
}
