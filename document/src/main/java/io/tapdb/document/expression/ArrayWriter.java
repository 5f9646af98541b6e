// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;

/** Builds an array value within the limits of {@link ValueLimits}. */
final class ArrayWriter {
  /** The type and the index in front of an element of a long array. */
  private static final int NAME_BYTES = 8;

  private final DocWriter writer = DocWriter.array();

  private final Variables variables;

  ArrayWriter(Variables variables) {
    this.variables = variables;
  }

  ArrayWriter add(Value element) {
    ValueLimits.checkBytes((long) writer.size() + element.length());
    variables.holdInBuffer(element.length() + NAME_BYTES);
    writer.add(ValueLimits.checkNesting(element));
    return this;
  }

  Value build() {
    return writer.buildArray();
  }
}
