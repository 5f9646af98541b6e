// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import io.tapdb.invariant.io.LargeBuffers;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;

/**
 * Decodes the values of an index key, for covered queries.
 *
 * <p>The reverse of {@link KeyWriter}. It needs the number types stored next to the key, and cannot
 * restore decimals, symbols and DBPointers: see {@link #canRestore}.
 */
public final class KeyReader {
  private static final int EXPONENT_BIAS = 0x4000;

  /** A sign, a double, and the mark that nothing remains. */
  private static final int EXACT_NUMBER_BYTES = 1 + Double.BYTES + 1;

  private final byte[] key;
  private final byte[] types;
  private int at;
  private int typeAt;
  private int flip;
  private boolean skipping;

  public KeyReader(byte[] key, byte[] types) {
    this.key = key;
    this.types = types;
  }

  /** Whether a key with these types can be decoded. */
  public static boolean canRestore(byte[] types) {
    return types.length == 0 || types[0] != KeyBytes.TYPE_LOST;
  }

  public Value next(boolean descending) {
    flip = descending ? 0xff : 0;
    return value(byteIn());
  }

  /**
   * The next value of a key that cannot be restored as a whole. A number comes as an equal double.
   *
   * @return null if the key may not keep the value: a string, what may contain one, or a number
   *     that no double equals
   */
  public Value nextIfKept(boolean descending) {
    int start = at;
    skip(descending);
    byte lead = (byte) (key[start] ^ flip);
    boolean number = lead == KeyBytes.NEGATIVE || lead == KeyBytes.POSITIVE;
    if (number ? at - start != EXACT_NUMBER_BYTES : !isKept(lead)) {
      return null;
    }
    byte[] asDouble = {KeyBytes.TYPE_DOUBLE};
    return new KeyReader(LargeBuffers.copyOfRange(key, start, at), asDouble).next(descending);
  }

  private static boolean isKept(byte lead) {
    return switch (lead) {
      case KeyBytes.NULL, KeyBytes.ZERO, KeyBytes.FALSE, KeyBytes.TRUE -> true;
      case KeyBytes.BINARY, KeyBytes.OBJECT_ID, KeyBytes.DATE, KeyBytes.TIMESTAMP -> true;
      default -> false;
    };
  }

  /**
   * Passes over a value, also in a key that cannot be restored.
   *
   * @return the length of the key up to the end of that value
   */
  public int skip(boolean descending) {
    skipping = true;
    next(descending);
    skipping = false;
    return at;
  }

  private Value skipPointer() {
    bytesIn(intIn() - Integer.BYTES);
    return Value.NULL;
  }

  private Value skipCodeWithScope() {
    text(BsonTypes.CODE);
    return value(byteIn());
  }

  private Value value(byte lead) {
    return switch (lead) {
      case KeyBytes.MIN_KEY -> Value.MIN_KEY;
      case KeyBytes.MAX_KEY -> Value.MAX_KEY;
      case KeyBytes.UNDEFINED -> Value.UNDEFINED;
      case KeyBytes.NULL -> Value.NULL;
      case KeyBytes.NAN -> number(Double.NaN, 0);
      case KeyBytes.NEGATIVE_INFINITY -> number(Double.NEGATIVE_INFINITY, 0);
      case KeyBytes.POSITIVE_INFINITY -> number(Double.POSITIVE_INFINITY, 0);
      case KeyBytes.ZERO -> number(0, 0);
      case KeyBytes.NEGATIVE, KeyBytes.POSITIVE -> magnitude(lead == KeyBytes.NEGATIVE);
      case KeyBytes.STRING -> text(BsonTypes.STRING);
      case KeyBytes.CODE -> text(BsonTypes.CODE);
      case KeyBytes.DOCUMENT -> Value.of(document());
      case KeyBytes.ARRAY -> array();
      case KeyBytes.BINARY -> binary();
      case KeyBytes.OBJECT_ID -> Value.of(BsonTypes.OBJECT_ID, bytesIn(12), 0, 12);
      case KeyBytes.FALSE -> Value.FALSE;
      case KeyBytes.TRUE -> Value.TRUE;
      case KeyBytes.DATE -> Value.date(longIn() ^ Long.MIN_VALUE);
      case KeyBytes.TIMESTAMP -> Value.timestamp(longIn());
      case KeyBytes.REGEX -> regex();
      case KeyBytes.DB_POINTER -> skipPointer();
      case KeyBytes.CODE_WITH_SCOPE -> skipCodeWithScope();
      default -> throw new IllegalStateException("cannot decode type byte " + (lead & 0xff));
    };
  }

  private Value magnitude(boolean negative) {
    flip ^= negative ? 0xff : 0;
    double magnitude = Double.longBitsToDouble(longIn());
    long rest = byteIn() == KeyBytes.EXACT ? 0 : remainder();
    flip ^= negative ? 0xff : 0;
    return number(negative ? -magnitude : magnitude, negative ? -rest : rest);
  }

  private long remainder() {
    int exponent = ((byteIn() & 0xff) << 8 | (byteIn() & 0xff)) - EXPONENT_BIAS;
    StringBuilder digits = new StringBuilder();
    for (byte pair = byteIn(); pair != 0; pair = byteIn()) {
      int two = pair - 1;
      digits.append((char) ('0' + two / 10)).append((char) ('0' + two % 10));
    }
    if (skipping) {
      return 0;
    }
    BigDecimal unscaled = new BigDecimal(new BigInteger(digits.toString()));
    return unscaled.scaleByPowerOfTen(exponent - digits.length() + 1).longValueExact();
  }

  private Value number(double number, long rest) {
    byte type = typeAt < types.length ? types[typeAt] : KeyBytes.TYPE_INT32;
    typeAt++;
    return switch (type) {
      case KeyBytes.TYPE_INT32 -> Value.of((int) number);
      case KeyBytes.TYPE_INT64 -> Value.of((long) number + rest);
      case KeyBytes.TYPE_NEGATIVE_ZERO -> Value.of(-0.0);
      default -> Value.of(number);
    };
  }

  private Value text(byte type) {
    ByteArrayOutputStream utf8 = new ByteArrayOutputStream();
    for (byte b = byteIn(); ; b = byteIn()) {
      if (b == 0) {
        if (at == key.length || (byte) (key[at] ^ flip) != (byte) 0xff) {
          break;
        }
        at++;
      }
      utf8.write(b);
    }
    int length = utf8.size();
    byte[] bytes = LargeBuffers.allocate(4 + length + 1);
    LittleEndian.putInt(bytes, 0, length + 1);
    System.arraycopy(utf8.toByteArray(), 0, bytes, 4, length);
    return Value.of(type, bytes, 0, bytes.length);
  }

  private Doc document() {
    DocWriter writer = new DocWriter(64);
    while (byteIn() != KeyBytes.NESTED_END) {
      String name = cstring();
      writer.put(name, value(byteIn()));
    }
    return writer.build();
  }

  private Value array() {
    DocWriter writer = DocWriter.array();
    while (byteIn() != KeyBytes.NESTED_END) {
      writer.add(value(byteIn()));
    }
    return writer.buildArray();
  }

  private Value binary() {
    int length = intIn();
    byte[] bytes = LargeBuffers.allocate(5 + length);
    LittleEndian.putInt(bytes, 0, length);
    System.arraycopy(bytesIn(length + 1), 0, bytes, 4, length + 1);
    return Value.of(BsonTypes.BINARY, bytes, 0, bytes.length);
  }

  private Value regex() {
    byte[] pattern = cstring().getBytes(StandardCharsets.UTF_8);
    byte[] options = cstring().getBytes(StandardCharsets.UTF_8);
    byte[] bytes = new byte[pattern.length + options.length + 2];
    System.arraycopy(pattern, 0, bytes, 0, pattern.length);
    System.arraycopy(options, 0, bytes, pattern.length + 1, options.length);
    return Value.of(BsonTypes.REGEX, bytes, 0, bytes.length);
  }

  private String cstring() {
    ByteArrayOutputStream utf8 = new ByteArrayOutputStream();
    for (byte b = byteIn(); b != 0; b = byteIn()) {
      utf8.write(b);
    }
    return utf8.toString(StandardCharsets.UTF_8);
  }

  private byte[] bytesIn(int count) {
    byte[] bytes = LargeBuffers.allocate(count);
    for (int i = 0; i < count; i++) {
      bytes[i] = byteIn();
    }
    return bytes;
  }

  private int intIn() {
    int number = 0;
    for (int i = 0; i < 4; i++) {
      number = number << 8 | (byteIn() & 0xff);
    }
    return number;
  }

  private long longIn() {
    return (long) intIn() << 32 | (intIn() & 0xffffffffL);
  }

  private byte byteIn() {
    return (byte) (key[at++] ^ flip);
  }
}
