// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldName;
import io.tapdb.document.bson.FieldPath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Some hundred measurements in key order, or one field of a range of records, as columns. Used by
 * one thread at a time.
 *
 * <p>A row has a <i>shape</i>: the columns of its fields in their order, a nested document before
 * what it holds. So fields may be missing, change their order or change their type, at the cost of
 * a few bits.
 *
 * <p>The bytes are: the format; the names of the columns; the shapes; the series with their sizes
 * and numbers; shape, time and record id of each row; and the values of each column after their
 * length.
 */
public final class Block {
  static final byte FORMAT = 1;

  private final byte[] bytes;
  private final Column[] columns;
  private final int[][] shapes;
  private final byte[][] series;
  private final long[] seriesEnds;
  private final int seriesNumbersAt;

  /** Empty if there is one shape. */
  private final long[] shapeOfRow;

  private final int size;
  private final int timesAt;
  private final int recordIdsAt;

  /** Each is decoded when it is first read, since a scan passes over most blocks. */
  private long[] times;

  private long[] recordIds;
  private long[] seriesNumbers;

  /** The template of the row that was read last. */
  private RowTemplate template;

  /**
   * What some fields leave of each shape. A query has few such: to test rows, and to return them.
   */
  private record Selection(Fields fields, int[][] shapes) {}

  private Selection selection;
  private Selection earlierSelection;

  public Block(byte[] bytes) {
    this.bytes = bytes;
    ByteSource in = new ByteSource(bytes, 0);
    if (in.nextByte() != FORMAT) {
      throw new IllegalStateException("a block has the unknown format " + bytes[0]);
    }
    columns = new Column[in.nextCount()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = new Column(this, in);
    }
    shapes = new int[in.nextCount()][];
    for (int i = 0; i < shapes.length; i++) {
      shapes[i] = readShape(in);
    }
    selection = new Selection(Fields.ALL, shapes);
    earlierSelection = selection;
    series = BytesCodec.read(in);
    seriesEnds = IntegerCodec.read(in, series.length);
    for (int i = 1; i < series.length; i++) {
      seriesEnds[i] += seriesEnds[i - 1];
    }
    seriesNumbersAt = IntegerCodec.skip(in, series.length);
    size = (int) seriesEnds[series.length - 1];
    shapeOfRow = IntegerCodec.read(in, shapes.length > 1 ? size : 0);
    timesAt = IntegerCodec.skip(in, size);
    recordIdsAt = IntegerCodec.skip(in, size);
    int[][] rows = shapes.length > 1 ? rowsOfColumns() : new int[columns.length][];
    for (int i = 0; i < columns.length; i++) {
      columns[i].place(in.skip(in.nextCount()), rows[i]);
    }
  }

  private static int[] readShape(ByteSource in) {
    long[] numbers = IntegerCodec.read(in, in.nextCount());
    int[] shape = new int[numbers.length];
    for (int i = 0; i < shape.length; i++) {
      shape[i] = (int) numbers[i];
    }
    return shape;
  }

  /** Null for a column that all rows have. */
  private int[][] rowsOfColumns() {
    int[] counts = new int[columns.length];
    for (int row = 0; row < size(); row++) {
      for (int column : shape(row)) {
        counts[column]++;
      }
    }
    int[][] rows = new int[columns.length][];
    Arrays.setAll(rows, column -> counts[column] == size() ? null : new int[counts[column]]);
    for (int row = size() - 1; row >= 0; row--) {
      for (int column : shape(row)) {
        if (rows[column] != null) {
          rows[column][--counts[column]] = row;
        }
      }
    }
    return rows;
  }

  public int size() {
    return size;
  }

  /**
   * A block with one top-level field of some documents, as rows without series and time. Arrays
   * stay in one piece.
   *
   * @return null if the field has too many different paths
   */
  public static byte[] ofField(List<Doc> documents, String name, WorkMeter meter) {
    return BlockWriter.ofField(documents, new FieldName(name), meter);
  }

  /**
   * The columns that have the values at a path, one for each type; null if only documents tell.
   * That is so if the values are taken apart, or something on the way is not, or a name is
   * repeated.
   */
  List<Column> columnsAt(FieldPath path) {
    int parent = Column.ROOT;
    for (int part = 0; ; part++) {
      boolean isLast = part == path.size() - 1;
      List<Column> named = new ArrayList<>(2);
      int inside = Column.ROOT;
      for (int number = parent + 1; number < columns.length; number++) {
        Column column = columns[number];
        if (column.parent == parent
            && (column.type == Column.WHOLE || column.isNamed(path.part(part)))) {
          boolean isApart = column.layout == Layout.NESTED;
          boolean blocks =
              column.type == BsonTypes.ARRAY || (column.type == BsonTypes.DOCUMENT && !isApart);
          if (column.type == Column.WHOLE || (isLast ? isApart : blocks)) {
            return null;
          }
          named.add(column);
          inside = isApart ? number : inside;
        }
      }
      if (named.size() > 1 && haveCommonRow(named)) {
        return null;
      } else if (isLast || inside == Column.ROOT) {
        return isLast ? named : List.of();
      }
      parent = inside;
    }
  }

  private boolean haveCommonRow(List<Column> some) {
    for (int[] shape : shapes) {
      int found = 0;
      for (int number : shape) {
        found += some.contains(columns[number]) ? 1 : 0;
      }
      if (found > 1) {
        return true;
      }
    }
    return false;
  }

  public int seriesCount() {
    return series.length;
  }

  /** The rows of one of its series. */
  public Slice slice(int index) {
    return new BlockSlice(
        this, series[index], index == 0 ? 0 : (int) seriesEnds[index - 1], (int) seriesEnds[index]);
  }

  /** The number by which a {@link LocatorPage} refers to one of its series. */
  long seriesNumber(int index) {
    if (seriesNumbers == null) {
      seriesNumbers = IntegerCodec.read(new ByteSource(bytes, seriesNumbersAt), series.length);
    }
    return seriesNumbers[index];
  }

  long time(int row) {
    if (times == null) {
      times = IntegerCodec.read(new ByteSource(bytes, timesAt), size);
    }
    return times[row];
  }

  public long recordId(int row) {
    if (recordIds == null) {
      recordIds = IntegerCodec.read(new ByteSource(bytes, recordIdsAt), size);
    }
    return recordIds[row];
  }

  byte[] bytes() {
    return bytes;
  }

  int columnCount() {
    return columns.length;
  }

  Column column(int number) {
    return columns[number];
  }

  int[] shape(int row) {
    return shapes[shapeNumber(row)];
  }

  private int shapeNumber(int row) {
    return shapes.length == 1 ? 0 : (int) shapeOfRow[row];
  }

  /** The first later row with another shape, or the limit. */
  int endOfShape(int row, int limit) {
    int end = shapes.length == 1 ? limit : row + 1;
    while (end < limit && shapeOfRow[end] == shapeOfRow[row]) {
      end++;
    }
    return end;
  }

  /** A document with at least these fields of a row. */
  public Doc document(int row, Fields fields) {
    int[] shape = selected(shapeNumber(row), fields);
    if (shape.length == 1 && columns[shape[0]].type == Column.WHOLE) {
      return new Doc(columns[shape[0]].bytes(columns[shape[0]].indexOf(row)));
    }
    if (template == null || !template.fits(shape, row)) {
      template = new RowTemplate(this, shape, row);
    }
    return template.filled(row);
  }

  private int[] selected(int shape, Fields fields) {
    if (fields != selection.fields()) {
      Selection other = earlierSelection;
      earlierSelection = selection;
      selection =
          fields == other.fields() ? other : new Selection(fields, new int[shapes.length][]);
    }
    int[][] selectedShapes = selection.shapes();
    if (selectedShapes[shape] == null) {
      int[] kept = shapes[shape].clone();
      int count = 0;
      boolean keeps = true;
      for (int number : shapes[shape]) {
        Column column = columns[number];
        keeps =
            column.parent == Column.ROOT
                ? column.type == Column.WHOLE || fields.includes(column)
                : keeps;
        if (keeps) {
          kept[count++] = number;
        }
      }
      selectedShapes[shape] = Arrays.copyOf(kept, count);
    }
    return selectedShapes[shape];
  }
}
