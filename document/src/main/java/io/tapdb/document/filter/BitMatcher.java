// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;

/**
 * {@code $bitsAllSet $bitsAnySet $bitsAllClear $bitsAnyClear}: tests bits of whole numbers, in
 * two's complement, and of binary data.
 */
final class BitMatcher implements ValueMatcher {
  /** Which of the four operators. */
  enum Kind {
    ALL_SET("$bitsAllSet", true, true),
    ALL_CLEAR("$bitsAllClear", true, false),
    ANY_SET("$bitsAnySet", false, true),
    ANY_CLEAR("$bitsAnyClear", false, false);

    private final String operator;
    private final boolean all;
    private final boolean set;

    Kind(String operator, boolean all, boolean set) {
      this.operator = operator;
      this.all = all;
      this.set = set;
    }

    String operator() {
      return operator;
    }
  }

  private static final int LAST_BIT = 63;
  private static final int BINARY_HEADER = 5;

  private final Kind kind;
  private final Value argument;
  private final int[] positions;
  private final WorkMeter meter;

  BitMatcher(Kind kind, Value argument, int[] positions, WorkMeter meter) {
    this.meter = meter;
    this.kind = kind;
    this.argument = argument;
    this.positions = positions;
  }

  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    boolean binary = value.type() == BsonTypes.BINARY;
    if (!binary && !(value.isNumber() && Numbers.isIntegral(value))) {
      return false;
    }
    meter.pass(argument.length());
    long number = binary ? 0 : Numbers.toLong(value);
    int maskBytes = argument.type() == BsonTypes.BINARY ? argument.length() - BINARY_HEADER : 0;
    for (int at = 0; at < maskBytes; at++) {
      if (decides(binary ? byteOf(value, at) : byteOf(number, at), byteOf(argument, at))) {
        return !kind.all;
      }
    }
    for (int bit : positions) {
      if (decides(binary ? byteOf(value, bit >> 3) : byteOf(number, bit >> 3), 1 << (bit & 7))) {
        return !kind.all;
      }
    }
    return kind.all;
  }

  /** Whether one of the masked bits fails a test of all, or passes a test of any. */
  private boolean decides(int bits, int mask) {
    return ((kind.set == kind.all ? ~bits : bits) & mask) != 0;
  }

  /** The sign of a number extends to the left without end. */
  private static int byteOf(long number, int at) {
    return (int) (number >> Math.min((long) Byte.SIZE * at, LAST_BIT)) & 0xff;
  }

  /** Binary data end in zeros. */
  private static int byteOf(Value binary, int at) {
    return at < binary.length() - BINARY_HEADER
        ? binary.bytes()[binary.offset() + BINARY_HEADER + at] & 0xff
        : 0;
  }

  @Override
  public Intervals intervals() {
    return Intervals.atMost(
        Interval.closed(TypeBracket.MIN_NUMBER, Value.of(Double.POSITIVE_INFINITY)),
        TypeBracket.of(BsonTypes.BINARY));
  }

  @Override
  public String operator() {
    return kind.operator;
  }

  @Override
  public Value argument() {
    return argument;
  }
}
