// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.table.ValueHash;
import io.tapdb.document.table.ValueNumbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The groups that are in memory, numbered in the order of their first rows. The usual accumulators
 * keep all groups in a {@link FoldArray}; the others have a fold for each.
 */
final class GroupTable {
  private static final int FOLD_BYTES = 96;

  private final GroupFields fields;
  private final List<Accumulator> accumulators;
  private final Operation operation;
  private final Variables variables;
  private final ValueNumbers keys;

  /** By accumulator; null where it has none. */
  private final FoldArray[] arrays;

  /** By group and accumulator, those that have no array; empty if all have one. */
  private final List<Accumulator.Fold[]> folds = new ArrayList<>();

  private final boolean hasFolds;
  private final long bytesPerGroup;
  private final BitSet taken = new BitSet();
  private int firstLeft;

  GroupTable(Group group, Operation operation, Variables variables) {
    this.fields = group.fields();
    this.accumulators = fields.accumulators();
    this.operation = operation;
    this.variables = variables;
    this.keys = new ValueNumbers(group.collation(), operation.meter());
    this.arrays = new FoldArray[accumulators.size()];
    long bytes = ValueNumbers.ENTRY_BYTES;
    boolean anyFold = false;
    for (int i = 0; i < arrays.length; i++) {
      arrays[i] = accumulators.get(i).forGroups(operation.meter());
      anyFold |= arrays[i] == null;
      bytes += arrays[i] == null ? FOLD_BYTES : arrays[i].bytesPerGroup();
    }
    this.hasFolds = anyFold;
    this.bytesPerGroup = bytes + (anyFold ? Integer.BYTES * (arrays.length + 6L) : 0);
  }

  /** The memory of a group before its first row, without its key. */
  long bytesPerGroup() {
    return bytesPerGroup;
  }

  /** The group of a key with that {@link ValueHash}, or -1. */
  int find(Value key, int hash) {
    return keys.find(0, key, hash);
  }

  /** Adds the group of a key that was not found. */
  int start(Value key, int hash) {
    if (hasFolds) {
      Accumulator.Fold[] own = new Accumulator.Fold[arrays.length];
      Arrays.setAll(own, i -> arrays[i] == null ? accumulators.get(i).start(key, variables) : null);
      folds.add(own);
    }
    for (FoldArray array : arrays) {
      if (array != null) {
        array.reserve(keys.size() + 1);
      }
    }
    return keys.add(0, key, hash);
  }

  /** Adds a row; returns the growth in bytes of the memory held. */
  long add(int group, Doc row) {
    long grown = 0;
    for (int i = 0; i < arrays.length; i++) {
      grown +=
          arrays[i] == null
              ? folds.get(group)[i].add(row, variables)
              : arrays[i].add(group, accumulators.get(i).expression().evaluate(row, variables));
      GroupFields.Folds.reserveIfLarge(grown, operation);
    }
    return grown;
  }

  /** About the most that its groups can grow by those rows. */
  long maxGrowth(GroupOperands rows) {
    long bytes = 0;
    for (int i = 0; i < arrays.length; i++) {
      bytes +=
          arrays[i] == null
              ? rows.bytesFor(i) + (long) FOLD_BYTES * rows.size()
              : arrays[i].maxGrowth(rows.values(i));
    }
    return bytes;
  }

  /**
   * Adds a range of rows, each to its group. Arrays take them vector by vector. Other folds may
   * fail, and so take them row by row.
   *
   * @param growth is told of the memory held
   */
  void addAll(int[] groups, GroupOperands rows, int from, int to, LongConsumer growth) {
    for (int i = 0; i < arrays.length; i++) {
      if (arrays[i] != null) {
        operation.meter().count(to - from);
        growth.accept(arrays[i].addAll(groups, rows.values(i), from, to));
      }
    }
    for (int row = from; hasFolds && row < to; row++) {
      Accumulator.Fold[] own = folds.get(groups[row]);
      Doc document = rows.document(row);
      long grown = 0;
      for (int i = 0; i < own.length; i++) {
        if (own[i] != null) {
          operation.meter().pass(0);
          grown +=
              rows.values(i) == null
                  ? own[i].add(document, variables)
                  : own[i].add(rows.values(i).value(row));
          GroupFields.Folds.reserveIfLarge(grown, operation);
        }
      }
      growth.accept(grown);
    }
  }

  /** The first group that has not been taken, or -1. */
  int firstLeft() {
    firstLeft = taken.nextClearBit(firstLeft);
    return firstLeft < keys.size() ? firstLeft : -1;
  }

  Value key(int group) {
    return keys.value(group);
  }

  /** The size of what {@link #take} copies. */
  long collectedBytes(int group) {
    long bytes = 0;
    for (FoldArray array : arrays) {
      bytes += array == null ? 0 : array.collectedBytes(group);
    }
    return bytes;
  }

  /** Takes a group out, as folds that can go on. Its memory stays with the table. */
  GroupFields.Folds take(int group) {
    taken.set(group);
    Accumulator.Fold[] own = hasFolds ? folds.set(group, null) : null;
    return fields.resume(
        i ->
            arrays[i] == null
                ? own[i]
                : ((ValueAccumulator) accumulators.get(i)).resume(arrays[i].take(group)));
  }
}
