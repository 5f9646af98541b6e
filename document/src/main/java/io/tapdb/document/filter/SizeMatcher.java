// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.Value;

/** {@code $size}: matches arrays with this number of elements. */
final class SizeMatcher implements ValueMatcher {
  private final int size;

  SizeMatcher(int size) {
    this.size = size;
  }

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
