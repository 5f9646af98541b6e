// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;

/** {@code $elemMatch} with a filter: matches arrays in which at least one document matches it. */
record ElemMatchObject(Value argument, Filter filter, WorkMeter meter) implements ValueMatcher {
  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    if (!value.isArray()) {
      return false;
    }
    FieldCursor element = value.doc().fields();
    for (int i = 0; element.next(); i++) {
      meter.pass(0);
      // a nested array is matched as a document with its indexes as field names
      boolean document = element.type() == BsonTypes.DOCUMENT || element.type() == BsonTypes.ARRAY;
      if (document && filter.matches(element.value().doc())) {
        if (position != null) {
          position.set(i);
        }
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean descendsIntoArrays() {
    return false;
  }

  @Override
  public String operator() {
    return "$elemMatch";
  }

  @Override
  public Filter elementFilter() {
    return filter;
  }
}
