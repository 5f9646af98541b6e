// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldName;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes a {@link Block}, from documents and from the columns of other blocks. */
final class BlockWriter {
  /**
   * Longer documents, longer arrays and deeper fields are kept in one piece, which bounds the
   * number of columns.
   */
  private static final int MAX_DOCUMENT_BYTES = 32 << 10;

  private static final int MAX_ARRAY_BYTES = 256;
  private static final int MAX_DEPTH = 8;
  private static final int MAX_COLUMNS_OF_FIELD = 256;
  private static final byte[] WHOLE = {Column.WHOLE, 0};

  private record Path(int parent, boolean nested, ByteBuffer head) {}

  private final int maxArrayBytes;
  private final long[] times;
  private final long[] recordIds;
  private final long[] shapeOfRow;
  private final List<byte[]> series = new ArrayList<>();
  private final long[] seriesNumbers;
  private final long[] seriesSizes;
  private final List<ColumnWriter> columns = new ArrayList<>();

  /** A path has several columns only if a document repeats a name; they take turns. */
  private final Map<Path, Deque<ColumnWriter>> byPath = new HashMap<>();

  private final Map<List<ColumnWriter>, Integer> shapes = new LinkedHashMap<>();

  /** The columns of the row that is being added. */
  private final List<ColumnWriter> shape = new ArrayList<>();

  private List<ColumnWriter> lastShape = List.of();
  private int rows;

  BlockWriter(int size) {
    this(size, MAX_ARRAY_BYTES);
  }

  private BlockWriter(int size, int maxArrayBytes) {
    this.maxArrayBytes = maxArrayBytes;
    times = new long[size];
    recordIds = new long[size];
    shapeOfRow = new long[size];
    seriesNumbers = new long[size];
    seriesSizes = new long[size];
  }

  /** See {@link Block#ofField}. */
  static byte[] ofField(List<Doc> documents, FieldName name, WorkMeter meter) {
    BlockWriter block = new BlockWriter(documents.size(), 0);
    block.series.add(new byte[0]);
    block.seriesSizes[0] = documents.size();
    for (Doc document : documents) {
      meter.pass(document.length());
      for (FieldCursor field = document.fields(); field.next() && block.shape.isEmpty(); ) {
        if (name.isOf(field)) {
          block.addField(document, field, Column.ROOT, 0);
        }
      }
      block.endRows(1);
      if (block.columns.size() > MAX_COLUMNS_OF_FIELD) {
        return null;
      }
    }
    return block.build();
  }

  /** Adds the next rows in key order. */
  void add(Slice slice, long seriesNumber) {
    if (series.isEmpty() || seriesNumbers[series.size() - 1] != seriesNumber) {
      seriesNumbers[series.size()] = seriesNumber;
      series.add(slice.series());
    }
    seriesSizes[series.size() - 1] += slice.size();
    for (int i = 0; i < slice.size(); i++) {
      times[rows + i] = slice.time(i);
      recordIds[rows + i] = slice.recordId(i);
    }
    if (slice instanceof BlockSlice stored) {
      copy(stored.block(), stored.from(), stored.to());
    } else {
      addDocument(slice.document(0, Fields.ALL));
    }
  }

  private void addDocument(Doc document) {
    if (document.length() > MAX_DOCUMENT_BYTES) {
      nextColumn(Column.ROOT, false, WHOLE, 0, WHOLE.length)
          .add(document.toByteArray(), 0, document.length());
    } else {
      addFields(document, Column.ROOT, 0);
    }
    endRows(1);
  }

  private void addFields(Doc document, int parent, int depth) {
    FieldCursor field = document.fields();
    while (field.next()) {
      addField(document, field, parent, depth);
    }
  }

  private void addField(Doc document, FieldCursor field, int parent, int depth) {
    int valueAt = field.elementStart() + field.nameLength() + 2;
    int length = field.elementEnd() - valueAt;
    boolean nested =
        depth < MAX_DEPTH
            && ((field.type() == BsonTypes.DOCUMENT && length <= MAX_DOCUMENT_BYTES)
                || (field.type() == BsonTypes.ARRAY && length <= maxArrayBytes));
    ColumnWriter column =
        nextColumn(parent, nested, document.bytes(), field.elementStart(), valueAt);
    column.add(document.bytes(), valueAt, field.elementEnd());
    if (nested) {
      addFields(field.value().doc(), column.number, depth + 1);
    }
  }

  /** Copies column by column, for each stretch of rows with one shape. */
  private void copy(Block block, int from, int to) {
    int[] renumbered = new int[block.columnCount()];
    for (int first = from, end; first < to; first = end) {
      end = block.endOfShape(first, to);
      for (int number : block.shape(first)) {
        Column source = block.column(number);
        ColumnWriter target =
            nextColumn(
                source.parent == Column.ROOT ? Column.ROOT : renumbered[source.parent],
                source.layout == Layout.NESTED,
                block.bytes(),
                source.headAt,
                source.headAt + source.headLength);
        renumbered[number] = target.number;
        target.addAll(source, first, end - first);
      }
      endRows(end - first);
    }
  }

  /** The column for the next field of this row; mostly that of the same place in the row before. */
  private ColumnWriter nextColumn(int parent, boolean nested, byte[] bytes, int from, int to) {
    ColumnWriter column = shape.size() < lastShape.size() ? lastShape.get(shape.size()) : null;
    if (column == null
        || column.lastUsedRow == rows
        || !column.matchesField(parent, nested, bytes, from, to)) {
      byte[] head = Arrays.copyOfRange(bytes, from, to);
      Deque<ColumnWriter> namesakes =
          byPath.computeIfAbsent(
              new Path(parent, nested, ByteBuffer.wrap(head)), absent -> new ArrayDeque<>(1));
      column =
          namesakes.isEmpty() || namesakes.getFirst().lastUsedRow == rows
              ? newColumn(parent, nested, head)
              : namesakes.removeFirst();
      namesakes.addLast(column);
    }
    column.lastUsedRow = rows;
    shape.add(column);
    return column;
  }

  private ColumnWriter newColumn(int parent, boolean nested, byte[] head) {
    boolean isUsual = rows == 0 && columns.size() < MAX_COLUMNS_OF_FIELD;
    columns.add(new ColumnWriter(columns.size(), parent, head, nested, isUsual ? times.length : 1));
    return columns.getLast();
  }

  private void endRows(int count) {
    boolean isSame = rows > 0 && shape.equals(lastShape);
    lastShape = isSame ? lastShape : new ArrayList<>(shape);
    long number =
        isSame ? shapeOfRow[rows - 1] : shapes.computeIfAbsent(lastShape, absent -> shapes.size());
    Arrays.fill(shapeOfRow, rows, rows + count, number);
    rows += count;
    shape.clear();
  }

  byte[] build() {
    ByteSink out = new ByteSink(16 * rows);
    out.putByte(Block.FORMAT);
    out.putUnsigned(columns.size());
    columns.forEach(column -> column.writeDescriptor(out));
    out.putUnsigned(shapes.size());
    for (List<ColumnWriter> each : shapes.keySet()) {
      out.putUnsigned(each.size());
      IntegerCodec.write(
          each.stream().mapToLong(column -> column.number).toArray(), each.size(), out);
    }
    BytesCodec.write(series, out);
    IntegerCodec.write(seriesSizes, series.size(), out);
    IntegerCodec.write(seriesNumbers, series.size(), out);
    IntegerCodec.write(shapeOfRow, shapes.size() > 1 ? rows : 0, out);
    IntegerCodec.write(times, rows, out);
    IntegerCodec.write(recordIds, rows, out);
    ByteSink values = new ByteSink(4 * rows);
    for (ColumnWriter column : columns) {
      column.writeValues(times, recordIds, values.clear());
      out.putUnsigned(values.size());
      out.put(values);
    }
    return out.toByteArray();
  }
}
