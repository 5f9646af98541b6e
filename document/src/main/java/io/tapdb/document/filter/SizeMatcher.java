// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.Value;

/** {@code $size}: matches arrays with this number of elements. */
record SizeMatcher(int size) implements ValueMatcher {
  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    return value.isArray() && value.doc().size() == size;
  }

  @Override
  public boolean descendsIntoArrays() {
    return false;
  }

  @Override
  public String operator() {
    return "$size";
  }

  @Override
  public Value argument() {
    return Value.of(size);
  }
}
