// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.bson.types.Decimal128;

/** A series of preferred numbers, to which {@code $bucketAuto} rounds its boundaries. */
final class Granularity {
  /** The Renard series of ISO 3; the coarser ones take every second number of the next finer. */
  private static final String R80 =
      "100 103 106 109 112 115 118 122 125 128 132 136 140 145 150 155 160 165 170 175 180 185 190"
          + " 195 200 206 212 218 224 230 236 243 250 258 265 272 280 290 300 307 315 325 335 345"
          + " 355 365 375 387 400 412 425 437 450 462 475 487 500 515 530 545 560 580 600 615 630"
          + " 650 670 690 710 730 750 775 800 825 850 875 900 925 950 975";

  /** The coarse series of IEC 60063, which do not follow its formula. */
  private static final String E24 =
      "100 110 120 130 150 160 180 200 220 240 270 300 330 360 390 430 470 510 560 620 680 750 820"
          + " 910";

  /** Boundaries lie within this many decades, or powers of two, of 1. */
  private static final int RANGE = 6000;

  /** The numbers from 100 to 999; null for the powers of two. */
  private final int[] decade;

  private Granularity(int[] decade) {
    this.decade = decade;
  }

  static Granularity parse(Value name) {
    if (!name.isString()) {
      throw new TapdbException(
          QueryErrorCode.GRANULARITY_NOT_STRING,
          "The $bucketAuto 'granularity' field must be a string, but found type: "
              + BsonTypes.name(name.type()));
    }
    String text = name.string();
    return new Granularity(
        switch (text) {
          case "R5", "R10", "R20", "R40", "R80" -> thinned(numbers(R80), text);
          case "E6", "E12", "E24" -> thinned(numbers(E24), text);
          case "E48", "E96", "E192" -> thinned(e192(), text);
          case "1-2-5" -> numbers("100 200 500");
          case "POWERSOF2" -> null;
          default ->
              throw new TapdbException(
                  QueryErrorCode.GRANULARITY_UNKNOWN, "Unknown rounding granularity " + name);
        });
  }

  private static int[] numbers(String list) {
    return Arrays.stream(list.split(" ")).mapToInt(Integer::parseInt).toArray();
  }

  /** The standard departs from its formula for one number. */
  private static int[] e192() {
    return IntStream.range(0, 192)
        .map(i -> (int) Math.round(100 * StrictMath.pow(10, i / 192.0)))
        .map(number -> number == 919 ? 920 : number)
        .toArray();
  }

  /** As many of the numbers as the name of a series says. */
  private static int[] thinned(int[] finest, String name) {
    int count = Integer.parseInt(name.substring(1));
    return IntStream.range(0, count).map(i -> finest[i * finest.length / count]).toArray();
  }

  /** Refuses a value that cannot be rounded. */
  static void check(Value value) {
    QueryErrorCode code =
        !value.isNumber()
            ? QueryErrorCode.GRANULARITY_OF_NON_NUMBER
            : Numbers.isNaN(value) ? QueryErrorCode.GRANULARITY_OF_NAN : null;
    if (code != null || BsonOrder.compare(value, Value.of(0)) < 0) {
      throw new TapdbException(
          code == null ? QueryErrorCode.GRANULARITY_OF_NEGATIVE : code,
          "$bucketAuto with a 'granularity' needs numbers that are not negative, but found "
              + value);
    }
  }

  /** The least number of the series that is greater than the value; zero stays zero. */
  Value above(Value value) {
    return neighbour(value, 1);
  }

  /** The greatest number of the series that is less than the value; zero stays zero. */
  Value below(Value value) {
    return neighbour(value, -1);
  }

  private Value neighbour(Value value, int direction) {
    if (BsonOrder.equal(value, Value.of(0))) {
      return value;
    }
    boolean decimal = value.type() == BsonTypes.DECIMAL128;
    IntFunction<Value> series = i -> number(i * direction, decimal);
    int end = RANGE * (decade == null ? 1 : decade.length);
    int low = -end;
    int high = end;
    while (low < high) {
      int middle = Math.floorDiv(low + high, 2);
      if (BsonOrder.compare(series.apply(middle), value) * direction > 0) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low == end ? value : series.apply(low);
  }

  /** The number at this position of the series, which has 1 at position 0. */
  private Value number(int position, boolean decimal) {
    if (decade == null) {
      return powerOfTwo(position, decimal);
    }
    BigDecimal number =
        BigDecimal.valueOf(
            decade[Math.floorMod(position, decade.length)],
            2 - Math.floorDiv(position, decade.length));
    return decimal ? Value.of(new Decimal128(number)) : Value.of(number.doubleValue());
  }

  private static Value powerOfTwo(int exponent, boolean decimal) {
    if (decimal) {
      return Value.of(new Decimal128(BigDecimal.TWO.pow(exponent, MathContext.DECIMAL128)));
    }
    if (exponent < 0 || exponent >= Long.SIZE - 1) {
      return Value.of(Math.scalb(1.0, exponent));
    }
    return exponent < Integer.SIZE - 1 ? Value.of(1 << exponent) : Value.of(1L << exponent);
  }
}
