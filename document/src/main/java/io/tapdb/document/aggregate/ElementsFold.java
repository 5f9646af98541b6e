// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;

/** {@code $concatArrays} and {@code $setUnion}: gives another fold the elements of arrays. */
record ElementsFold(String name, ValueAccumulator.ValueFold elements)
    implements ValueAccumulator.ValueFold {
  @Override
  public long add(Value value) {
    if (value.isMissing()) {
      return 0;
    }
    if (!value.isArray()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH,
          name + " requires arrays, found " + BsonTypes.name(value.type()));
    }
    long grown = 0;
    FieldCursor element = value.doc().fields();
    while (element.next()) {
      grown += elements.add(element.value());
    }
    return grown;
  }

  @Override
  public Value result() {
    return elements.result();
  }
}
