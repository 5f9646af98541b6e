// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.batch.VectorBuilder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.Set;

/** A node of a parsed expression: computes one value from a document. Immutable. */
public interface Expression {
  /**
   * Computes the value.
   *
   * @return the value, {@link Value#MISSING} when there is none
   */
  Value evaluate(Doc root, Variables variables);

  /** Adds the paths of the document that this expression reads. */
  void addDependencies(Dependencies needed);

  /** The value if it is the same for every document, otherwise null. */
  default Value constant() {
    return null;
  }

  /** The name of a field at the top of the document if this is just its value, otherwise null. */
  default String topField() {
    return null;
  }

  /**
   * Computes the value for each row of a batch. It may evaluate more than the rows would, and so
   * fail where they do not. Only for an expression that neither {@linkplain ExpressionText#varies
   * varies} nor reads whole documents.
   */
  default ValueVector evaluateAll(Batch batch, Variables variables) {
    if (constant() != null) {
      variables.countBytes(batch.size());
      return ValueVector.constant(constant(), batch.size());
    }
    Dependencies needed = new Dependencies(variables.meter());
    addDependencies(needed);
    Set<String> fields = needed.fields();
    batch.work().holdRows(batch.size());
    VectorBuilder values = new VectorBuilder(batch.size());
    for (int row = 0; row < batch.size(); row++) {
      Value value = evaluate(batch.document(row, fields), variables);
      values.set(row, batch.work().hold(value.detached()));
    }
    return values.build();
  }
}
