// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.sort.Spill;
import java.util.ArrayList;
import java.util.List;

/** Runs window functions over rows that are sorted by partition. Belongs to one thread. */
public final class WindowScan implements AutoCloseable {
  /**
   * What a scan may use.
   *
   * @param spill where to write rows that exceed the memory, or null
   */
  public record Resources(long memoryBytes, Spill spill, Operation operation) {}

  /** Puts the value of the function with this index into a row. */
  public interface Output {
    Doc with(Doc row, int function, Value value);
  }

  private final Rows input;
  private final Expression partitionBy;
  private final Collation collation;
  private final List<WindowFunction> functions;
  private final Resources resources;
  private final Variables variables;
  private final List<Column> columns = new ArrayList<>();

  /** For {@link #key} and {@link #waiting}. */
  private final QueryMemory.Part memory;

  private Partition partition;
  private Partition.Reader current;
  private Value key;
  private boolean ended;

  /** The first row of the next partition, once it has been read. */
  private Doc waiting;

  /**
   * Creates a scan.
   *
   * @param input closed by the caller
   */
  public WindowScan(
      Rows input,
      Expression partitionBy,
      Collation collation,
      List<WindowFunction> functions,
      Resources resources) {
    this.input = input;
    this.partitionBy = partitionBy;
    this.collation = collation;
    this.functions = functions;
    this.resources = resources;
    this.variables = new Variables(resources.operation());
    this.memory = resources.operation().queryMemory().part("the partitions of windows");
  }

  /** The next row with the values of all functions, or null. */
  public Doc next(Output output) {
    Doc row = partition == null ? null : current.row();
    if (row == null && !ended) {
      startPartition();
      row = current.row();
    }
    if (row == null) {
      // later stages may need the memory long before the pipeline is closed
      close();
      return null;
    }
    Doc result = row;
    for (int i = 0; i < columns.size(); i++) {
      variables.countStep();
      Value value = columns.get(i).next(row);
      result = output.with(result, i, value.isMissing() ? Value.NULL : value);
      variables.meter().pass(result.length());
    }
    current.advance();
    partition.release();
    return result;
  }

  private void startPartition() {
    close();
    partition = new Partition(this::nextOfPartition, resources, variables);
    current = partition.reader();
    functions.forEach(function -> columns.add(function.open(partition)));
  }

  private Doc nextOfPartition() {
    Doc row = waiting == null ? input.next() : waiting;
    waiting = null;
    if (row == null) {
      ended = true;
      return null;
    }
    Value value = partitionBy.evaluate(row, variables);
    checkKey(value);
    Value found = value.isMissing() ? Value.NULL : value;
    if (key == null) {
      memory.resize(found.length());
      key = found.detached();
    } else if (!collation.equal(key, found)) {
      memory.add(row.length());
      waiting = row;
      return null;
    }
    return row;
  }

  /** Checks a value of {@code partitionBy}. */
  public static void checkKey(Value value) {
    if (value.isArray()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH, "'partitionBy' must not evaluate to an array");
    }
  }

  @Override
  public void close() {
    if (partition != null) {
      partition.close();
    }
    partition = null;
    current = null;
    key = null;
    columns.clear();
    memory.close();
  }
}
