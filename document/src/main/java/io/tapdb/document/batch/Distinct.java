// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.batch;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import io.tapdb.document.table.ValueHash;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the rows of vectors, so that rows with one number have the very same values. Numbers are
 * given in the order of their first rows. Equal values may get different ones.
 */
public final class Distinct {
  private final int[] numbers;
  private final int[] firstRows;

  private Distinct(int[] numbers, int[] firstRows) {
    this.numbers = numbers;
    this.firstRows = firstRows;
  }

  /** The distinct combinations in vectors of that size; a vector that is null is left out. */
  public static Distinct of(int size, @Nullable ValueVector... vectors) {
    Distinct all = null;
    for (ValueVector vector : vectors) {
      if (vector != null && !vector.isConstant() && (all == null || all.count() < size)) {
        Distinct own = ofOne(vector);
        all = all == null ? own : all.and(own);
      }
    }
    return all == null ? new Distinct(new int[size], new int[Math.min(1, size)]) : all;
  }

  private Distinct and(Distinct other) {
    long[] pairs = new long[numbers.length];
    for (int row = 0; row < pairs.length; row++) {
      pairs[row] = (long) numbers[row] * other.count() + other.numbers[row];
    }
    return ofOne(ValueVector.of(BsonTypes.INT64, pairs));
  }

  /** A hash table with linear probing. Small numbers are their own hashes, and never collide. */
  private static Distinct ofOne(ValueVector vector) {
    int size = vector.size();
    int[] table = new int[4 * Integer.highestOneBit(size | 1)];
    int mask = table.length - 1;
    int[] numbers = new int[size];
    int[] firstRows = new int[size];
    int count = 0;
    for (int row = 0; row < size; row++) {
      long bits = vector.bits(row);
      int slot = (int) ((bits & ~mask) == 0 ? bits : ValueHash.ofBits(bits)) & mask;
      int first = table[slot] - 1;
      while (first >= 0 && (vector.bits(first) != bits || vector.type(first) != vector.type(row))) {
        // an odd stride leaves a stretch of small numbers at once, and still visits every slot
        slot = (slot + (mask / 3 | 1)) & mask;
        first = table[slot] - 1;
      }
      if (first < 0) {
        table[slot] = row + 1;
        firstRows[count] = row;
        numbers[row] = count++;
      } else {
        numbers[row] = numbers[first];
      }
    }
    return new Distinct(numbers, Arrays.copyOf(firstRows, count));
  }

  /**
   * Applies a function once to each distinct combination of values.
   *
   * @param operands one that is null gives the function null
   */
  public static ValueVector map(
      int size,
      @Nullable ValueVector[] operands,
      Function<@Nullable Value[], Value> function,
      BatchWork work) {
    Distinct distinct = of(size, operands);
    VectorBuilder results = new VectorBuilder(distinct.count());
    for (int number = 0; number < distinct.count(); number++) {
      @Nullable Value[] values = new Value[operands.length];
      for (int i = 0; i < values.length; i++) {
        ValueVector operand = operands[i];
        values[i] = operand == null ? null : operand.value(distinct.firstRows[number]);
      }
      results.set(number, work.hold(function.apply(values)));
    }
    return distinct.spread(results.build());
  }

  public int count() {
    return firstRows.length;
  }

  /** The number of each row; not to be changed. */
  public int[] numbers() {
    return numbers;
  }

  /** The first row of each number; not to be changed. */
  public int[] firstRows() {
    return firstRows;
  }

  /** Gives each row the value of its number. */
  public ValueVector spread(ValueVector byNumber) {
    return count() == numbers.length ? byNumber : byNumber.select(numbers);
  }
}
