// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.Value;
import java.util.function.Consumer;

/** Shows an action each value that a walk along a path tests, arrays after their elements. */
record EveryValue(Consumer<Value> action) implements ValueMatcher {
  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    if (!value.isMissing()) {
      action.accept(value);
    }
    return false;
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
