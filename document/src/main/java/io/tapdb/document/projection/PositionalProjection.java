// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.projection;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.ArrayPosition;
import io.tapdb.document.filter.Filter;

/** {@code path.$}: reduces the array at the path to the element that matched the filter. */
record PositionalProjection(FieldPath path, Filter filter) {
  Doc apply(Doc document) {
    ArrayPosition position = new ArrayPosition();
    boolean matches = filter.matches(document, position);
    return new PathRewrite(path, array -> reduceTo(array, matches ? position.index() : -1))
        .apply(document);
  }

  private static Value reduceTo(Value array, int index) {
    if (index < 0) {
      throw new TapdbException(
          QueryErrorCode.POSITIONAL_WITHOUT_MATCH,
          "Executor error during find command :: caused by :: positional operator '.$' couldn't"
              + " find a matching element in the array");
    }
    Value cut = ArraySlices.one(array, index);
    if (cut.isMissing()) {
      throw new TapdbException(
          QueryErrorCode.POSITIONAL_MISMATCH,
          "Executor error during find command :: caused by :: positional operator '.$' element"
              + " mismatch");
    }
    return cut;
  }

  void addDependencies(Dependencies needed) {
    filter.addDependencies(needed);
    needed.add(path.first());
  }
}
