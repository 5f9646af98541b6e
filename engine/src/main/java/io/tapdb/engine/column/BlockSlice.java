// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.batch.VectorBuilder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** The rows of a block from one up to another. */
record BlockSlice(Block block, byte[] series, int from, int to) implements Slice {
  private static final int COLUMN_BYTES = 200;

  @Override
  public int size() {
    return to - from;
  }

  @Override
  public long time(int row) {
    return block.time(from + row);
  }

  @Override
  public long recordId(int row) {
    return block.recordId(from + row);
  }

  @Override
  public Doc document(int row, Fields fields) {
    return block.document(from + row, fields);
  }

  @Override
  public IntFunction<Value> values(String name) {
    for (int number : block.shape(from)) {
      Column column = block.column(number);
      if (holds(column, Column.ROOT, name)) {
        boolean isPlain = column.layout != Layout.NESTED && column.type != Column.WHOLE;
        if (isPlain && block.endOfShape(from, to) == to) {
          return row -> column.value(from + row);
        }
        break;
      }
    }
    return row -> value(name, from + row);
  }

  @Override
  public ValueVector vector(FieldPath path) {
    List<Column> found = block.columnsAt(path);
    if (found == null) {
      Fields field = Fields.of(Set.of(path.first()));
      return ValueVector.copiedAt(path, size(), row -> document(row, field).get(path.name(0)));
    } else if (found.size() == 1 && found.getFirst().isInEveryRow()) {
      return found.getFirst().vector(from, to);
    }
    VectorBuilder values = new VectorBuilder(size());
    found.forEach(column -> values.setAll(column.rowsWithValue(from, to), column.vector(from, to)));
    return values.build();
  }

  private Value value(String name, int row) {
    for (int number : block.shape(row)) {
      Column column = block.column(number);
      if (holds(column, Column.ROOT, name)) {
        return column.layout == Layout.NESTED || column.type == Column.WHOLE
            ? block.document(row, Fields.of(Set.of(name))).get(name)
            : column.value(row);
      }
    }
    return Value.MISSING;
  }

  private static boolean holds(Column column, int parent, String name) {
    return column.parent == parent && (column.type == Column.WHOLE || column.isNamed(name));
  }

  @Override
  public boolean isConstant(String name) {
    for (int first = from, end; first < to; first = end) {
      end = block.endOfShape(first, to);
      if (!isConstant(name, first, end)
          || (first > from && !value(name, first).sameBytes(value(name, from)))) {
        return false;
      }
    }
    return true;
  }

  /** The same for rows of one shape. */
  private boolean isConstant(String name, int first, int end) {
    boolean isInside = false;
    for (int number : block.shape(first)) {
      Column column = block.column(number);
      isInside = column.parent == Column.ROOT ? holds(column, Column.ROOT, name) : isInside;
      if (isInside && !column.isConstant(first, end)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean mayHave(String path, Value low, Value high) {
    return mayHave(Column.ROOT, path, column -> column.mayHave(low, high));
  }

  @Override
  public BitSet rowsThatMayHave(String path, Value low, Value high) {
    BitSet rows = new BitSet(size());
    Predicate<Column> marking =
        column -> {
          if (column.mayHave(low, high)) {
            column.mark(low, high, from, to, rows);
          }
          return false;
        };
    if (mayHave(Column.ROOT, path, marking)) {
      rows.set(0, size());
    }
    return rows;
  }

  /**
   * Whether a column at the path passes a test, or the path leads into values that have no columns.
   */
  private boolean mayHave(int parent, String path, Predicate<Column> test) {
    int dot = path.indexOf('.');
    String name = dot < 0 ? path : path.substring(0, dot);
    for (int number = parent + 1; number < block.columnCount(); number++) {
      Column column = block.column(number);
      boolean may =
          holds(column, parent, name)
              && switch (column.type) {
                case Column.WHOLE, BsonTypes.ARRAY -> true;
                case BsonTypes.DOCUMENT ->
                    dot < 0
                        ? test.test(column)
                        : column.layout != Layout.NESTED
                            || mayHave(number, path.substring(dot + 1), test);
                default -> dot < 0 && test.test(column);
              };
      if (may) {
        return true;
      }
    }
    return false;
  }

  /** A long measurement has no columns of its own, and is searched as a document. */
  @Override
  public long searchWork() {
    return (long) block.columnCount() + block.bytes().length / block.size();
  }

  @Override
  public long decodedBytes() {
    return 2L * block.bytes().length + (long) COLUMN_BYTES * block.columnCount();
  }

  @Override
  public long documentBytes() {
    long bytes = 0;
    for (int first = from, end; first < to; first = end) {
      end = block.endOfShape(first, to);
      for (int number : block.shape(first)) {
        Column column = block.column(number);
        bytes += (long) (end - first) * (column.headLength + column.layout.length());
        for (int row = first; column.layout == Layout.BYTES && row < end; row++) {
          bytes += column.bytes(column.indexOf(row)).length;
        }
      }
    }
    return bytes;
  }

  @Override
  public Slice part(int first, int end) {
    if (first == 0 && end == size()) {
      return this;
    }
    return first < end ? new BlockSlice(block, series, from + first, from + end) : null;
  }
}
