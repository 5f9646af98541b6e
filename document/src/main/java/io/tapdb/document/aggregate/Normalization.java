// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;

/** How {@code $score} and {@code $scoreFusion} bring scores into the range from 0 to 1. */
enum Normalization {
  NONE("none"),
  SIGMOID("sigmoid"),
  MIN_MAX_SCALER("minMaxScaler");

  private final String label;

  Normalization(String label) {
    this.label = label;
  }

  /** The least and the greatest of the scores of one pipeline. */
  static final class Range {
    private double min = Double.POSITIVE_INFINITY;
    private double max = Double.NEGATIVE_INFINITY;

    void add(double score) {
      min = Math.min(min, score);
      max = Math.max(max, score);
    }
  }

  static Normalization named(String name) {
    for (Normalization each : values()) {
      if (each.label.equals(name)) {
        return each;
      }
    }
    throw new TapdbException(
        ErrorCode.BAD_VALUE,
        "'normalization' must be 'none', 'sigmoid' or 'minMaxScaler', not '" + name + "'");
  }

  String label() {
    return label;
  }

  /**
   * Normalizes a score.
   *
   * @param range has all scores of the pipeline; only {@link #MIN_MAX_SCALER} reads it
   */
  double of(double score, Range range) {
    return switch (this) {
      case NONE -> score;
      case SIGMOID -> 1 / (1 + Math.exp(-score));
      case MIN_MAX_SCALER ->
          range.min == range.max ? 0 : (score - range.min) / (range.max - range.min);
    };
  }
}
