// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.shell.print.JsonText;
import io.tapdb.shell.print.Palette;
import io.tapdb.shell.print.Pretty;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.UUID;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;
import org.bson.json.JsonParseException;
import org.bson.types.Decimal128;
import org.bson.types.ObjectId;
import org.graalvm.polyglot.Value;

/** Functions that create and print values. */
final class ValueCalls {
  private static final int DECIMAL_BYTES = 16;

  private final ScriptArguments crossing;

  private ValueCalls(ScriptArguments crossing) {
    this.crossing = crossing;
  }

  static void addTo(HostFunctions table, ScriptArguments crossing) {
    ValueCalls calls = new ValueCalls(crossing);
    table.add("newObjectId", arguments -> new ObjectId().toHexString());
    table.add("newUuid", arguments -> UUID.randomUUID().toString());
    table.add("decimal", arguments -> Decimal128.parse(arguments[0].asString()).toString());
    table.add("roundedDecimal", arguments -> rounded(arguments[0].asString()));
    table.add("decimalOfBytes", arguments -> decimalOf(JsReader.bytes(arguments[0])));
    table.add("bytesOfDecimal", calls::bytesOfDecimal);
    table.add("bsonSize", calls::bsonSize);
    table.add("base64", arguments -> base64(bytesOfBase64(arguments[0])));
    table.add("hexToBase64", arguments -> base64(HexFormat.of().parseHex(arguments[0].asString())));
    table.add("base64ToHex", arguments -> HexFormat.of().formatHex(bytesOfBase64(arguments[0])));
    table.add("stringify", calls::stringify);
    table.add("parseJson", calls::parseJson);
    table.add("pretty", calls::pretty);
  }

  private static String rounded(String decimal) {
    // NaN and the infinities have no digits to round
    return decimal.chars().noneMatch(Character::isDigit)
        ? decimal
        : new BigDecimal(decimal, MathContext.DECIMAL128).toString();
  }

  private static String decimalOf(byte[] bytes) {
    if (bytes.length != DECIMAL_BYTES) {
      throw new IllegalArgumentException("A decimal has " + DECIMAL_BYTES + " bytes");
    }
    ByteBuffer halves = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    return Decimal128.fromIEEE754BIDEncoding(halves.getLong(Long.BYTES), halves.getLong(0))
        .toString();
  }

  private Object bytesOfDecimal(Value[] arguments) {
    Decimal128 decimal = Decimal128.parse(arguments[0].asString());
    ByteBuffer bytes = ByteBuffer.allocate(DECIMAL_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    return crossing
        .writer()
        .bytes(bytes.putLong(decimal.getLow()).putLong(decimal.getHigh()).array());
  }

  private Object bsonSize(Value[] arguments) {
    BsonDocument document = crossing.document(arguments[0], "What is measured");
    return new RawBsonDocument(document, new BsonDocumentCodec()).getByteBuffer().remaining();
  }

  /** Takes both alphabets of base64, also in several lines. */
  private static byte[] bytesOfBase64(Value text) {
    String digits = text.asString().replace('-', '+').replace('_', '/');
    return Base64.getDecoder().decode(digits.replace("\n", "").replace("\r", ""));
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private Object stringify(Value[] arguments) {
    BsonValue value = crossing.value(arguments[0]);
    boolean relaxed = arguments[1].asBoolean();
    return relaxed ? JsonText.relaxed(value) : JsonText.canonical(value);
  }

  private Object parseJson(Value[] arguments) {
    String wrapped = "{\"value\": " + arguments[0].asString() + "}";
    BsonDocument parsed = BsonDocument.parse(wrapped);
    if (parsed.size() > 1) {
      throw new JsonParseException("The text has more than one value");
    }
    return crossing.toScript(parsed.get("value"));
  }

  private Object pretty(Value[] arguments) {
    BsonValue value = crossing.reader().readForDisplay(arguments[0]);
    return arguments[1].asBoolean()
        ? Pretty.line(value, Palette.PLAIN)
        : Pretty.print(value, Palette.PLAIN);
  }
}
