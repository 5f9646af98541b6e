// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the values that a walk along a path meets, up to the first that is missing; it matches
 * when it is done.
 *
 * @param elements whether it collects the elements of arrays instead of the arrays
 */
record TestedValues(boolean elements, List<Value> values) implements ValueMatcher {
  private static final int MAX = 10;

  TestedValues(boolean elements) {
    this(elements, new ArrayList<>());
  }

  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    if (!value.isMissing()) {
      values.add(value);
    }
    return value.isMissing() || values.size() >= MAX;
  }

  @Override
  public boolean acceptsAfterElements(Value array, ArrayPosition position) {
    return false;
  }

  @Override
  public boolean descendsIntoArrays() {
    return elements;
  }

  @Override
  public String operator() {
    return "$exists";
  }

  @Override
  public Value argument() {
    return Value.TRUE;
  }
}
