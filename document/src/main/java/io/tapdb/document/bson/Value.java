// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import io.tapdb.invariant.io.LargeBuffers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.bson.types.Decimal128;
import org.bson.types.ObjectId;

/**
 * One BSON value in place: its type and the location of its bytes.
 *
 * <p>Immutable: bytes that have become a value are never overwritten, and the whole engine relies
 * on that. Equality is identity; compare values with {@link BsonOrder}.
 */
public final class Value {
  /** The whole text can be six times as long as the value, and is in no account of memory. */
  private static final int MAX_TEXT_CHARS = 1 << 18;

  private static final byte[] NO_BYTES = {};

  /** The value of a missing field. */
  public static final Value MISSING = new Value(BsonTypes.MISSING, NO_BYTES, 0, 0);

  public static final Value NULL = new Value(BsonTypes.NULL, NO_BYTES, 0, 0);
  public static final Value UNDEFINED = new Value(BsonTypes.UNDEFINED, NO_BYTES, 0, 0);
  public static final Value MIN_KEY = new Value(BsonTypes.MIN_KEY, NO_BYTES, 0, 0);
  public static final Value MAX_KEY = new Value(BsonTypes.MAX_KEY, NO_BYTES, 0, 0);
  public static final Value TRUE = new Value(BsonTypes.BOOLEAN, new byte[] {1}, 0, 1);
  public static final Value FALSE = new Value(BsonTypes.BOOLEAN, new byte[] {0}, 0, 1);

  private final byte type;
  private final byte[] bytes;
  private final int offset;
  private final int length;

  Value(byte type, byte[] bytes, int offset, int length) {
    this.type = type;
    this.bytes = bytes;
    this.offset = offset;
    this.length = length;
  }

  /** A value with this slice as its payload, which must be well formed for the type. */
  public static Value of(byte type, byte[] bytes, int offset, int length) {
    return new Value(type, bytes, offset, length);
  }

  public static Value of(int number) {
    byte[] bytes = new byte[4];
    LittleEndian.putInt(bytes, 0, number);
    return new Value(BsonTypes.INT32, bytes, 0, 4);
  }

  public static Value of(long number) {
    return eight(BsonTypes.INT64, number);
  }

  public static Value of(double number) {
    return eight(BsonTypes.DOUBLE, Double.doubleToRawLongBits(number));
  }

  public static Value of(boolean flag) {
    return flag ? TRUE : FALSE;
  }

  public static Value of(String text) {
    return text(BsonTypes.STRING, text);
  }

  public static Value of(Decimal128 number) {
    byte[] bytes = new byte[16];
    LittleEndian.putLong(bytes, 0, number.getLow());
    LittleEndian.putLong(bytes, 8, number.getHigh());
    return new Value(BsonTypes.DECIMAL128, bytes, 0, 16);
  }

  public static Value of(ObjectId id) {
    return new Value(BsonTypes.OBJECT_ID, id.toByteArray(), 0, 12);
  }

  public static Value of(Doc document) {
    return new Value(BsonTypes.DOCUMENT, document.bytes(), document.offset(), document.length());
  }

  /** An array value; in BSON an array is a document whose field names are ignored. */
  public static Value array(Doc elements) {
    return new Value(BsonTypes.ARRAY, elements.bytes(), elements.offset(), elements.length());
  }

  /** An array of these elements. */
  public static Value arrayOf(Iterable<Value> elements) {
    DocWriter array = DocWriter.array();
    elements.forEach(array::add);
    return array.buildArray();
  }

  /** A date, in milliseconds since the epoch. */
  public static Value date(long millis) {
    return eight(BsonTypes.DATE, millis);
  }

  /** A timestamp: seconds in the upper 32 bits, increment in the lower. */
  public static Value timestamp(long timestamp) {
    return eight(BsonTypes.TIMESTAMP, timestamp);
  }

  /** The number as an int32 if it fits, otherwise as an int64. */
  public static Value intOrLong(long number) {
    return number == (int) number ? of((int) number) : of(number);
  }

  /** Binary data of this subtype. */
  public static Value binary(int subtype, byte[] data) {
    byte[] bytes = LargeBuffers.allocate(5 + data.length);
    LittleEndian.putInt(bytes, 0, data.length);
    bytes[4] = (byte) subtype;
    System.arraycopy(data, 0, bytes, 5, data.length);
    return new Value(BsonTypes.BINARY, bytes, 0, bytes.length);
  }

  private static Value eight(byte type, long bits) {
    byte[] bytes = new byte[8];
    LittleEndian.putLong(bytes, 0, bits);
    return new Value(type, bytes, 0, 8);
  }

  private static Value text(byte type, String text) {
    byte[] utf8 = LargeBuffers.utf8(text);
    byte[] bytes = LargeBuffers.allocate(4 + utf8.length + 1);
    LittleEndian.putInt(bytes, 0, utf8.length + 1);
    System.arraycopy(utf8, 0, bytes, 4, utf8.length);
    return new Value(type, bytes, 0, bytes.length);
  }

  public byte type() {
    return type;
  }

  /** The array that holds the payload, from {@link #offset} for {@link #length} bytes. */
  public byte[] bytes() {
    return bytes;
  }

  public int offset() {
    return offset;
  }

  public int length() {
    return length;
  }

  public boolean isMissing() {
    return type == BsonTypes.MISSING;
  }

  /** Whether this is null, undefined or missing: what {@code {field: null}} matches. */
  public boolean isNullish() {
    return BsonTypes.isNullish(type);
  }

  public boolean isNumber() {
    return BsonTypes.isNumber(type);
  }

  public boolean isDocument() {
    return type == BsonTypes.DOCUMENT;
  }

  public boolean isArray() {
    return type == BsonTypes.ARRAY;
  }

  public boolean isString() {
    return type == BsonTypes.STRING;
  }

  public int int32() {
    return LittleEndian.getInt(bytes, offset);
  }

  /** The eight bytes of an int64, date or timestamp. */
  public long int64() {
    return LittleEndian.getLong(bytes, offset);
  }

  public double float64() {
    return Double.longBitsToDouble(LittleEndian.getLong(bytes, offset));
  }

  public Decimal128 decimal128() {
    return Decimal128.fromIEEE754BIDEncoding(
        LittleEndian.getLong(bytes, offset + 8), LittleEndian.getLong(bytes, offset));
  }

  public boolean bool() {
    return bytes[offset] != 0;
  }

  /** The text of a string, symbol or code value. */
  public String string() {
    return LargeBuffers.string(bytes, offset + 4, length - 5);
  }

  public ObjectId objectId() {
    return new ObjectId(Arrays.copyOfRange(bytes, offset, offset + 12));
  }

  /** The document or array that this value is. */
  public Doc doc() {
    return new Doc(bytes, offset, length);
  }

  public int binarySubtype() {
    return bytes[offset + 4] & 0xff;
  }

  /** A copy of the data of a binary value, without length and subtype. */
  public byte[] binaryData() {
    return LargeBuffers.copyOfRange(bytes, offset + 5, offset + length);
  }

  /** The pattern of a regular expression. */
  public String regexPattern() {
    return new String(
        bytes, offset, Doc.cstringEnd(bytes, offset) - offset, StandardCharsets.UTF_8);
  }

  /** The options of a regular expression. */
  public String regexOptions() {
    int start = Doc.cstringEnd(bytes, offset) + 1;
    return new String(bytes, start, offset + length - 1 - start, StandardCharsets.UTF_8);
  }

  /** The same payload with another type byte, for types with the same layout. */
  public Value withType(byte otherType) {
    return new Value(otherType, bytes, offset, length);
  }

  /** Whether type and payload are identical. */
  public boolean sameBytes(Value other) {
    return type == other.type
        && Arrays.equals(
            bytes, offset, offset + length, other.bytes, other.offset, other.offset + other.length);
  }

  /** This value in an array of its own size, so that it does not keep a larger array alive. */
  public Value detached() {
    return bytes.length == length
        ? this
        : new Value(type, LargeBuffers.copyOfRange(bytes, offset, offset + length), 0, length);
  }

  /** The value as relaxed Extended JSON, for messages; only the beginning of a very long one. */
  @Override
  public String toString() {
    return Json.beginning(this, MAX_TEXT_CHARS);
  }
}
