// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import static io.tapdb.document.QueryFixture.table;
import static io.tapdb.document.expression.ExpressionFixture.evaluate;
import static io.tapdb.document.expression.ExpressionFixture.fails;
import static io.tapdb.document.expression.ExpressionFixture.gives;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import org.bson.types.Decimal128;
import org.junit.jupiter.api.Test;

class TrigonometryTest {
  private static final MathContext WIDE = new MathContext(120);
  private static final List<String> FUNCTIONS =
      List.of("sin", "cos", "tan", "sinh", "cosh", "tanh");

  private static Value apply(String operator, Value x) {
    return evaluate("{" + operator + ": '$x'}", new DocWriter().put("x", x).build());
  }

  private static BigDecimal ofDecimal(String operator, BigDecimal x) {
    return apply(operator, Value.of(new Decimal128(x))).decimal128().bigDecimalValue();
  }

  @Test
  void resultsAreDoublesUnlessAnOperandIsADecimal() {
    gives(
        "{}",
        """
        {$sin: 0} | 0.0
        {$cos: [NumberLong(0)]} | 1.0
        {$tan: null} | null
        {$asin: "$none"} | null
        {$acos: -1} | 3.141592653589793
        {$acos: NaN} | NaN
        {$atan: Infinity} | 1.5707963267948966
        {$cosh: -1000} | Infinity
        {$asinh: -Infinity} | -Infinity
        {$acosh: 1} | 0.0
        {$atanh: -1} | -Infinity
        {$degreesToRadians: 180} | 3.141592653589793
        {$radiansToDegrees: 3.141592653589793} | 180.0
        {$atan2: [0, -1]} | 3.141592653589793
        {$atan2: [null, "x"]} | null
        {$atan2: [1, "$none"]} | null
        {$atan2: [4, NumberDecimal("3")]} | NumberDecimal("0.9272952180016122324285124629224288")
        {$atan2: [-0.0, NumberDecimal("-1")]} | NumberDecimal("-3.141592653589793238462643383279503")
        """);
    fails(
        "{}",
        """
        {$sin: "1"} | 28765
        {$degreesToRadians: true} | 28765
        {$sin: [1, 2]} | 16020
        {$cos: Infinity} | 50989 | (-inf,inf)
        {$tan: NumberDecimal("-Infinity")} | 50989
        {$asin: 1.1} | 50989 | [-1,1]
        {$acos: NumberDecimal("1.000000000000000000000000000000001")} | 50989
        {$atanh: -2} | 50989
        {$acosh: 0} | 50989 | [1,inf]
        {$atan2: ["x", null]} | 51044
        {$atan2: [1, "x"]} | 51045
        """);
  }

  @Test
  void decimalsHaveAllDigitsWhereThatIsHard() {
    String rows =
        """
        # computed with bc
        $sin | 3.141592653589793238462643383279503 | -1.158028306006248941790250554076922E-34
        $sin | 9E+6144 | -0.8496539011001238298395528016064296
        $cos | 9E+39 | 0.6527306757535964309896445763419688
        $tan | 1.570796326794896619231321691639751 | 2261938930836633226244288822199802
        $asin | 0.9999999999999999999999999999999999 | 1.570796326794896605089186067908801
        $acos | 0.9999999999999999999999999999999999 | 1.414213562373095048801688724209698E-17
        $acos | -0.5 | 2.094395102393195492308428922186335
        $atan | 1E+30 | 1.570796326794896619231321691638751
        $sinh | 1E-16 | 1.000000000000000000000000000000002E-16
        $cosh | 1000 | 9.850355570085234969444396761216616E+433
        $tanh | 30 | 0.9999999999999999999999999824869785
        $asinh | 1E+500 | 1151.985693677582787318412959463640
        $acosh | 1.000000000000000000000000000000001 | 4.472135954999579392818347337462552E-17
        $atanh | 0.9999999999999999999999999999999999 | 39.49052017117874928301447079036328
        # from MongoDB's manual
        $degreesToRadians | 53.13010235415597870314438744090659 | 0.9272952180016122324285124629224290
        $degreesToRadians | 90 | 1.570796326794896619231321691639752
        # limits
        $radiansToDegrees | -Infinity | -Infinity
        $sin | -0 | -0
        $sin | 1E-6176 | 1E-6176
        $cos | NaN | NaN
        $acos | 1 | 0
        $acos | 1E-6176 | 1.570796326794896619231321691639751
        $asin | -1 | -1.570796326794896619231321691639751
        $atan | -9E+6144 | -1.570796326794896619231321691639751
        $sinh | -9E+6144 | -Infinity
        $cosh | -Infinity | Infinity
        $tanh | -Infinity | -1
        $acosh | 1 | 0
        $acosh | Infinity | Infinity
        $atanh | -1.0 | -Infinity
        """;
    for (String[] row : table(rows)) {
      assertThat(apply(row[0], Value.of(Decimal128.parse(row[1]))).decimal128())
          .as("%s of %s", row[0], row[1])
          .hasToString(row[2]);
    }
  }

  @Test
  void quadrantsOfDecimalsAreThoseOfDoubles() {
    List<String> numbers = List.of("0", "-0", "2", "-3", "Infinity", "-Infinity", "NaN");
    for (String y : numbers) {
      for (String x : numbers) {
        Value angle =
            evaluate(
                "{$atan2: [NumberDecimal('" + y + "'), NumberDecimal('" + x + "')]}", Doc.EMPTY);
        assertThat(Numbers.toDouble(angle))
            .as("%s, %s", y, x)
            .isCloseTo(Math.atan2(Double.parseDouble(y), Double.parseDouble(x)), within(1e-15));
      }
    }
  }

  /** The function by its power series, without any reduction of the argument. */
  private static BigDecimal series(String function, BigDecimal x) {
    BigDecimal[] evenAndOdd = {BigDecimal.ZERO, BigDecimal.ZERO};
    BigDecimal term = BigDecimal.ONE;
    for (int i = 0; term.signum() != 0 && term.precision() - term.scale() > -120; i++) {
      boolean negative = !function.endsWith("h") && i % 4 >= 2;
      evenAndOdd[i % 2] = evenAndOdd[i % 2].add(negative ? term.negate() : term, WIDE);
      term = term.multiply(x).divide(BigDecimal.valueOf(i + 1L), WIDE);
    }
    return function.startsWith("tan")
        ? evenAndOdd[1].divide(evenAndOdd[0], WIDE)
        : evenAndOdd[function.startsWith("sin") ? 1 : 0];
  }

  @Test
  void decimalsAndTheirInversesAreRoundedCorrectly() {
    Seeds.forEach(
        40,
        random -> {
          int exponent = random.nextBoolean() ? 0 : -random.nextInt(25);
          BigDecimal x =
              new BigDecimal(random.nextDouble(-20, 20), MathContext.DECIMAL128)
                  .scaleByPowerOfTen(exponent);
          for (String function : FUNCTIONS) {
            BigDecimal y = series(function, x).round(MathContext.DECIMAL128);
            assertThat(ofDecimal("$" + function, x))
                .as("%s of %s", function, x)
                .isEqualByComparingTo(y);
            if (y.compareTo(BigDecimal.ONE) != 0) {
              BigDecimal inverse = ofDecimal("$a" + function, y);
              BigDecimal half = BigDecimal.valueOf(5, 35 - inverse.precision() + inverse.scale());
              BigDecimal one = series(function, inverse.subtract(half));
              BigDecimal other = series(function, inverse.add(half));
              assertThat(y).as("a%s", function).isBetween(one.min(other), one.max(other));
            }
          }
        });
  }

  @Test
  void doublesAgreeWithDecimals() {
    Seeds.forEach(
        40,
        random -> {
          double x = Math.scalb(random.nextDouble(-1, 1), random.nextInt(-30, 4));
          double large =
              Math.scalb(random.nextDouble(1, 2), random.nextInt(1024) >> random.nextInt(8));
          for (String function : FUNCTIONS) {
            agree("$" + function, x);
            agree("$a" + function, function.equals("cosh") ? 1 + Math.abs(x) : x % 1);
          }
          for (String operator :
              List.of("$asinh", "$acosh", "$atan", "$tanh", "$degreesToRadians")) {
            agree(operator, large);
          }
          agree("$radiansToDegrees", x);
        });
  }

  private static void agree(String operator, double x) {
    double expected = ofDecimal(operator, new BigDecimal(x, MathContext.DECIMAL128)).doubleValue();
    assertThat(apply(operator, Value.of(x)).float64())
        .as("%s of %s", operator, x)
        .isCloseTo(expected, within(4 * Math.ulp(expected)));
  }
}
