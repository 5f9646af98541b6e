// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;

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
}
