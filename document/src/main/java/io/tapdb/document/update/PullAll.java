// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import java.util.Set;
import java.util.TreeSet;

/**
 * The operator {@code $pullAll}: removes the elements of an array that equal one of the given
 * values.
 */
final class PullAll {
  private PullAll() {}

  static Modifier parse(Operand operand) {
    if (!operand.value().isArray()) {
      throw Operand.bad(
          "$pullAll requires an array argument but was given a "
              + BsonTypes.name(operand.value().type()));
    }
    Set<Value> values = new TreeSet<>(operand.options().order());
    values.addAll(operand.value().doc().values());
    return Pull.where(values::contains);
  }
}
