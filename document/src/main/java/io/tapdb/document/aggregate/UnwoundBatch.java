// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A batch after {@code $unwind} of a top-level field. */
final class UnwoundBatch extends Batch {
  /** The objects of an element, and its place in the lists. */
  private static final int ELEMENT_BYTES = 48;

  private final String name;
  private final List<Value> elements;

  /** The row of the input that each row comes from, and a batch of those. */
  private final int[] parentRows;

  private final Batch parents;

  private UnwoundBatch(Batch input, String name, List<Value> elements, int[] parentRows) {
    super(elements.size(), input.work());
    this.name = name;
    this.elements = elements;
    this.parentRows = parentRows;
    this.parents = input.gather(parentRows);
  }

  /**
   * Unwinds a batch.
   *
   * @param preserve whether a row without elements is passed on
   */
  static UnwoundBatch of(Batch input, FieldPath path, boolean preserve) {
    ValueVector arrays = input.values(path);
    List<Value> elements = new ArrayList<>(input.size());
    int[] ends = new int[input.size()];
    for (int row = 0; row < ends.length; row++) {
      Value value = arrays.value(row);
      if (value.isArray() && !value.doc().isEmpty()) {
        for (FieldCursor element = value.doc().fields(); element.next(); ) {
          input.work().hold(ELEMENT_BYTES);
          elements.add(element.value());
        }
      } else if (preserve || !(value.isArray() || value.isNullish())) {
        elements.add(value.isArray() ? Value.MISSING : value);
      }
      ends[row] = elements.size();
    }
    int[] parentRows = new int[elements.size()];
    for (int row = 0; row < ends.length; row++) {
      Arrays.fill(parentRows, row == 0 ? 0 : ends[row - 1], ends[row], row);
    }
    return new UnwoundBatch(input, path.first(), elements, parentRows);
  }

  /** The rows of the input from which some rows come. */
  int[] parentsOf(int[] rows) {
    return Arrays.stream(Selections.within(parentRows, rows)).distinct().toArray();
  }

  @Override
  protected ValueVector read(FieldPath path) {
    return path.first().equals(name)
        ? work().hold(ValueVector.at(path, size(), elements::get))
        : parents.values(path);
  }

  @Override
  public Value field(String wanted, int row) {
    return wanted.equals(name) ? elements.get(row) : parents.field(wanted, row);
  }
}
