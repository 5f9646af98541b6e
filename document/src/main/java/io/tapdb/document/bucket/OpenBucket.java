// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import org.bson.types.ObjectId;

/** A plain bucket that is being filled, within the limits that MongoDB has for its own. */
final class OpenBucket {
  private static final int MAX_ROWS = 1000;
  private static final int MAX_BYTES = 125 << 10;
  private static final int MAX_DOCUMENT_BYTES = 16 << 20;

  private final BucketLayout layout;
  private final Comparator<Value> order;
  private final Value meta;
  private final long start;
  private final Map<String, Field> fields = new LinkedHashMap<>();
  private int rows;
  private long bytes;

  private static final class Field {
    final DocWriter column = new DocWriter(0);
    final Extremes extremes;
    int lastRow = -1;

    Field(Value first) {
      extremes = new Extremes(first);
    }
  }

  /** An empty bucket for this measurement and those that go with it. */
  OpenBucket(BucketLayout layout, Comparator<Value> order, Doc first) {
    this.layout = layout;
    this.order = order;
    this.meta = layout.metaOf(first);
    this.start = layout.startFor(layout.timeOf(first));
  }

  boolean admits(Doc measurement) {
    if (rows == MAX_ROWS
        || bytes + measurement.length() > MAX_BYTES
        || !meta.sameBytes(layout.metaOf(measurement))
        || !layout.spans(start, layout.timeOf(measurement))) {
      return false;
    }
    for (FieldCursor each = measurement.fields(); each.next(); ) {
      Field field = fields.get(each.name());
      if (field != null && !field.extremes.admits(each.value())) {
        return false;
      }
    }
    return true;
  }

  /** Of a name that occurs twice, a column has room only for the first value. */
  void add(Doc measurement) {
    String row = Integer.toString(rows);
    for (FieldCursor each = measurement.fields(); each.next(); ) {
      String name = each.name();
      if (name.equals(layout.metaField())) {
        continue;
      }
      Value value = each.value();
      Field field = fields.computeIfAbsent(name, unused -> new Field(value));
      if (field.lastRow < rows) {
        field.lastRow = rows;
        field.column.put(row, value);
        field.extremes.add(value, order);
      }
    }
    rows++;
    bytes += measurement.length();
  }

  /** Ends the bucket; the number tells it from the others of its collection. */
  Doc close(int number) {
    DocWriter writer = new DocWriter().open("control").put("version", 1).open("min");
    fields.forEach(
        (name, field) ->
            writer.put(
                name, name.equals(layout.timeField()) ? Value.date(start) : field.extremes.min()));
    writer.close().open("max");
    fields.forEach((name, field) -> writer.put(name, field.extremes.max()));
    writer.close().close().put("meta", meta).open("data");
    fields.forEach((name, field) -> writer.put(name, field.column.build()));
    Doc content = writer.close().build();
    Doc bucket = new DocWriter().put("_id", id(number, content)).copyAll(content).build();
    if (bucket.length() > MAX_DOCUMENT_BYTES) {
      throw new TapdbException(
          ErrorCode.BSON_OBJECT_TOO_LARGE,
          "the measurement at "
              + fields.get(layout.timeField()).extremes.max()
              + " is too large for a bucket, which holds its values three times in 16 MiB");
    }
    return bucket;
  }

  /**
   * MongoDB finds a range of time by the seconds in the ids, which wrap around. The checksum keeps
   * the buckets of different dumps apart if those are restored into one collection.
   */
  private ObjectId id(int number, Doc content) {
    CRC32C checksum = new CRC32C();
    checksum.update(content.bytes(), content.offset(), content.length());
    return new ObjectId(
        ByteBuffer.allocate(12)
            .putInt((int) Math.floorDiv(start, 1000))
            .putInt(number)
            .putInt((int) checksum.getValue())
            .array());
  }
}
