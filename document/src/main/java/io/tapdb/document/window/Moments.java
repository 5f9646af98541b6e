// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import java.math.BigDecimal;
import java.math.MathContext;

/** Exact sums over pairs of finite numbers, which give their covariance without cancellation. */
final class Moments {
  private BigDecimal sumX = BigDecimal.ZERO;
  private BigDecimal sumY = BigDecimal.ZERO;
  private BigDecimal products = BigDecimal.ZERO;
  private long count;

  /** Adds a pair if the sign is 1, and removes it if it is -1. */
  void change(BigDecimal x, BigDecimal y, int sign) {
    BigDecimal signedX = sign > 0 ? x : x.negate();
    sumX = sumX.add(signedX);
    sumY = sumY.add(sign > 0 ? y : y.negate());
    products = products.add(signedX.multiply(y));
    count += sign;
  }

  boolean isSingle() {
    return count == 1;
  }

  /** The covariance, or null if there are too few pairs. */
  BigDecimal covariance(boolean sample) {
    long divisor = sample ? count - 1 : count;
    if (divisor <= 0) {
      return null;
    }
    BigDecimal n = BigDecimal.valueOf(count);
    return products
        .multiply(n)
        .subtract(sumX.multiply(sumY))
        .divide(n.multiply(BigDecimal.valueOf(divisor)), MathContext.DECIMAL128);
  }
}
