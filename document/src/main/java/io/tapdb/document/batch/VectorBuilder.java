// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.batch;

import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/** Builds a {@link ValueVector}. Rows are set in any order; the others are missing. */
public final class VectorBuilder {
  private final byte[] types;
  private final long[] bits;
  private final List<Value> dictionary = new ArrayList<>();

  public VectorBuilder(int size) {
    types = new byte[size];
    bits = new long[size];
  }

  /** Sets a value of an {@linkplain ValueVector#isInline inline} type. */
  public void set(int row, byte type, long value) {
    types[row] = type;
    bits[row] = value;
  }

  public void set(int row, Value value) {
    if (ValueVector.isInline(value.type())) {
      set(row, value.type(), ValueVector.bitsOf(value));
    } else {
      set(row, value.type(), dictionary.size());
      dictionary.add(value);
    }
  }

  /** Sets some rows to the values of a vector, which has one for each of them. */
  public VectorBuilder setAll(int[] rows, ValueVector values) {
    if (values.dictionary().size() > 2 * rows.length) {
      for (int i = 0; i < rows.length; i++) {
        set(rows[i], values.value(i));
      }
      return this;
    }
    int firstCode = dictionary.size();
    dictionary.addAll(values.dictionary());
    for (int i = 0; i < rows.length; i++) {
      byte type = values.type(i);
      set(
          rows[i],
          type,
          values.bits(i) + (firstCode == 0 || ValueVector.isInline(type) ? 0 : firstCode));
    }
    return this;
  }

  /** Ends the vector; the builder must not be used afterwards. */
  public ValueVector build() {
    return ValueVector.ofAnyTypes(types, bits, dictionary.toArray(ValueVector.NO_VALUES));
  }
}
