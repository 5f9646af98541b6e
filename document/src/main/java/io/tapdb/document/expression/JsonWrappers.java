// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Set;

/** Reads the wrappers of Extended JSON, for {@code $deserializeEJSON}. */
final class JsonWrappers {
  private static final Set<String> KEYS =
      Set.of(
          "$oid",
          "$symbol",
          "$numberInt",
          "$numberLong",
          "$numberDouble",
          "$numberDecimal",
          "$binary",
          "$uuid",
          "$code",
          "$scope",
          "$timestamp",
          "$regularExpression",
          "$dbPointer",
          "$date",
          "$minKey",
          "$maxKey",
          "$undefined");

  private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

  private final String key;
  private final Value content;

  private JsonWrappers(String key, Value content) {
    this.key = key;
    this.content = content;
  }

  /** A value with all wrappers in it replaced by what they stand for. */
  static Value unwrapped(Value value, Variables variables) {
    if (!value.isDocument() && !value.isArray()) {
      if (!ExtendedJson.isPlain(value) && value.type() != BsonTypes.DOUBLE) {
        throw ValueConversion.failure(
            "Extended JSON cannot contain a value of type " + BsonTypes.name(value.type()));
      }
      return value;
    }
    FieldCursor field = (value.isDocument() ? value.doc() : Doc.EMPTY).fields();
    while (field.next()) {
      if (field.nameStartsWith('$') && KEYS.contains(field.name())) {
        variables.holdInBuffer(value.length());
        return new JsonWrappers(field.name(), field.value()).read(value.doc(), variables);
      }
    }
    return ExtendedJson.mapped(value, each -> unwrapped(each, variables), variables);
  }

  private Value read(Doc wrapper, Variables variables) {
    if (wrapper.size() == 2 && wrapper.has("$code") && wrapper.has("$scope")) {
      Value scope = unwrapped(wrapper.get("$scope"), variables);
      require(scope.isDocument());
      return joined(BsonTypes.CODE_WITH_SCOPE, Value.of(0), text(wrapper.get("$code")), scope);
    }
    require(wrapper.size() == 1);
    return switch (key) {
      case "$oid" -> ValueConversion.convert(text(content), BsonTypes.OBJECT_ID);
      case "$symbol" -> text(content).withType(BsonTypes.SYMBOL);
      case "$code" -> text(content).withType(BsonTypes.CODE);
      case "$numberInt" -> number(content, BsonTypes.INT32);
      case "$numberLong" -> number(content, BsonTypes.INT64);
      case "$numberDouble" -> number(content, BsonTypes.DOUBLE);
      case "$numberDecimal" -> number(content, BsonTypes.DECIMAL128);
      case "$uuid" -> BinaryFormat.UUID.read(text(content), BinaryFormat.UUID_SUBTYPE);
      case "$binary" -> binary();
      case "$timestamp" -> Value.timestamp((half("t") << Integer.SIZE) | half("i"));
      case "$regularExpression" -> regex();
      case "$dbPointer" -> pointer(variables);
      case "$date" -> date();
      case "$minKey" -> marker(Value.of(1), Value.MIN_KEY);
      case "$maxKey" -> marker(Value.of(1), Value.MAX_KEY);
      case "$undefined" -> marker(Value.TRUE, Value.UNDEFINED);
      default -> throw malformed();
    };
  }

  private Value number(Value digits, byte type) {
    Value number = ValueConversion.convert(text(digits), type);
    require(ValueMath.isFinite(number) || NOT_FINITE.contains(digits.string()));
    return number;
  }

  private Value binary() {
    String subtype = text(part("subType")).string();
    require(
        !subtype.isEmpty()
            && subtype.length() <= 2
            && subtype.chars().allMatch(HexFormat::isHexDigit));
    int number = HexFormat.fromHexDigits(subtype);
    boolean isUuid = number == BinaryFormat.UUID_SUBTYPE;
    Value data = BinaryFormat.BASE64.read(text(part("base64")), isUuid ? 0 : number);
    require(!isUuid || data.binaryData().length == 2 * Long.BYTES);
    return isUuid ? Value.binary(number, data.binaryData()) : data;
  }

  private long half(String name) {
    Value number = part(name);
    require(number.type() == BsonTypes.INT32 || number.type() == BsonTypes.INT64);
    return Numbers.toLong(number) & 0xffffffffL;
  }

  private Value regex() {
    String pattern = text(part("pattern")).string();
    String options = text(part("options")).string();
    require(pattern.indexOf('\0') < 0 && options.indexOf('\0') < 0);
    byte[] bytes = (pattern + '\0' + options + '\0').getBytes(StandardCharsets.UTF_8);
    return Value.of(BsonTypes.REGEX, bytes, 0, bytes.length);
  }

  /** MongoDB writes the id as a string, and the specification as a wrapper. */
  private Value pointer(Variables variables) {
    Value id = ValueConversion.convert(unwrapped(part("$id"), variables), BsonTypes.OBJECT_ID);
    return joined(BsonTypes.DB_POINTER, text(part("$ref")), id);
  }

  private Value date() {
    if (content.isDocument()) {
      require(content.doc().size() == 1);
      return Value.date(number(content.doc().get("$numberLong"), BsonTypes.INT64).int64());
    }
    try {
      return Value.date(OffsetDateTime.parse(text(content).string()).toInstant().toEpochMilli());
    } catch (DateTimeException | ArithmeticException notADate) {
      throw malformed();
    }
  }

  private Value marker(Value expected, Value meaning) {
    require(BsonOrder.equal(content, expected));
    return meaning;
  }

  /** The bytes of values, one after the other; code with a scope begins with their length. */
  private static Value joined(byte type, Value... parts) {
    int length = Arrays.stream(parts).mapToInt(Value::length).sum();
    ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    for (Value part : parts) {
      bytes.put(part.bytes(), part.offset(), part.length());
    }
    if (type == BsonTypes.CODE_WITH_SCOPE) {
      bytes.putInt(0, length);
    }
    return Value.of(type, bytes.array(), 0, length);
  }

  /** A field of a wrapper's document, which has two. */
  private Value part(String name) {
    require(content.isDocument() && content.doc().size() == 2 && content.doc().has(name));
    return content.doc().get(name);
  }

  private Value text(Value value) {
    require(value.isString());
    return value;
  }

  private void require(boolean holds) {
    if (!holds) {
      throw malformed();
    }
  }

  private TapdbException malformed() {
    return ValueConversion.failure("the object with " + key + " is not valid Extended JSON");
  }
}
