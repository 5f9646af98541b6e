// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.batch.VectorOrder;
import io.tapdb.document.bson.Value;
import java.util.List;

/** A test of one value: an operator such as {@code $gt} with its argument. Immutable. */
interface ValueMatcher {
  /**
   * Whether the value passes.
   *
   * @param value {@link Value#MISSING} where there is none
   * @param position receives the index of the matching element when the test itself looks into an
   *     array
   */
  boolean accepts(Value value, ArrayPosition position);

  /** Tests an array of which no element has passed. */
  default boolean acceptsAfterElements(Value array, ArrayPosition position) {
    return accepts(array, position);
  }

  /**
   * Whether an array at the end of a path is tested element by element before it is tested itself.
   */
  default boolean descendsIntoArrays() {
    return true;
  }

  /** Whether an array passes as a whole, whatever the index keys of its elements. */
  default boolean acceptsAnyArray() {
    return false;
  }

  /** The index bounds of values that pass, or null when there are none. */
  default Intervals intervals() {
    return null;
  }

  /**
   * The bounds if exactly one of index and filter has a collation, and only patterns test strings;
   * otherwise null.
   */
  default Intervals patternIntervals() {
    return null;
  }

  /** The index bounds of values that do not pass, or null when there are none. */
  default Intervals negatedIntervals() {
    Intervals accepted = intervals();
    return accepted == null ? null : accepted.complement();
  }

  /** Whether it compares its argument by a collation other than the simple one. */
  default boolean usesCollation() {
    return false;
  }

  /**
   * If it compares numbers and dates with its argument, the outcomes of {@link VectorOrder} that
   * pass; otherwise 0.
   */
  default int outcomes() {
    return 0;
  }

  /** The name of the operator. */
  String operator();

  /** The argument of the operator. */
  Value argument();

  /** Further operators that belong to this test, as names and arguments alternately. */
  default List<Value> siblingOperators() {
    return List.of();
  }

  /** The filter for array elements if the test has one, otherwise null. */
  default Filter elementFilter() {
    return null;
  }
}
