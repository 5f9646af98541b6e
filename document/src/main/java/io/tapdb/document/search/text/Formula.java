// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import java.util.List;

/** An expression that computes a score from the relevance and the numbers of a document. */
public sealed interface Formula {
  /** The score that the operator itself gives. */
  record Relevance() implements Formula {}

  /** A fixed number. */
  record Constant(double value) implements Formula {}

  /** The number in a field, or {@code undefined} if there is none. */
  record FieldValue(String path, double undefined) implements Formula {}

  /** The sum of its terms. */
  record Sum(List<Formula> terms) implements Formula {}

  /** The product of its factors. */
  record Product(List<Formula> factors) implements Formula {}

  /** The logarithm to base ten of the argument plus {@code shift}. */
  record Logarithm(Formula argument, int shift) implements Formula {}

  /** One within {@code offset} of the origin, and {@code decay} at {@code scale} beyond that. */
  record Gauss(FieldValue value, double origin, double scale, double offset, double decay)
      implements Formula {}
}
