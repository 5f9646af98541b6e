// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.shell.print.Palette;
import io.tapdb.shell.print.Pretty;
import io.tapdb.shell.print.Verbatim;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonBoolean;
import org.bson.BsonDateTime;
import org.bson.BsonDecimal128;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonJavaScript;
import org.bson.BsonJavaScriptWithScope;
import org.bson.BsonMaxKey;
import org.bson.BsonMinKey;
import org.bson.BsonNull;
import org.bson.BsonObjectId;
import org.bson.BsonRegularExpression;
import org.bson.BsonString;
import org.bson.BsonSymbol;
import org.bson.BsonTimestamp;
import org.bson.BsonUndefined;
import org.bson.BsonValue;
import org.bson.types.Decimal128;
import org.bson.types.ObjectId;
import org.graalvm.polyglot.Value;

/**
 * Converts JavaScript values to BSON.
 *
 * <p>Whole numbers that fit become int32, all others double, and BigInts int64. Numbers that were
 * read as doubles from a document stay doubles unless they have been changed.
 */
final class JsReader {
  private static final int DEEPEST = 200;

  /** How to treat values that exist only in JavaScript. */
  private enum Purpose {
    /** For the server: functions become code, undefined becomes null, and the depth is limited. */
    DOCUMENT,
    /** For output as JSON: the same, but functions are omitted. */
    JSON,
    /** For display: everything has some representation. */
    DISPLAY
  }

  private final Value kindOf;
  private final Value textOf;
  private final Value rememberedDoubles;
  private final JsWriter writer;

  /** A reader for the engine of this writer. */
  JsReader(Value tap, JsWriter writer) {
    this.kindOf = tap.getMember("kindOf");
    this.textOf = tap.getMember("textOf");
    this.rememberedDoubles = tap.getMember("rememberedDoubles");
    this.writer = writer;
  }

  /** The kind of a special object, as named by {@code types.js}. */
  String kind(Value object) {
    return kindOf.execute(object).asString();
  }

  /** The text of an object of the kind "shown". */
  String text(Value shown) {
    return textOf.execute(shown).asString();
  }

  /** Whether it is a function and nothing else; collections can be called too, but only to fail. */
  boolean isFunction(Value value) {
    return value.canExecute() && !kind(value).equals("shown");
  }

  /** The value as sent to the server. */
  BsonValue read(Value value) {
    return read(value, Purpose.DOCUMENT, 0);
  }

  /** The value for output as JSON. */
  BsonValue readForJson(Value value) {
    return read(value, Purpose.JSON, 0);
  }

  /** The value for display. */
  BsonValue readForDisplay(Value value) {
    return read(value, Purpose.DISPLAY, 0);
  }

  /**
   * A document as sent to the server.
   *
   * @param what its name for the error message if it is not a document
   */
  BsonDocument readDocument(Value value, String what) {
    if (value == null || value.isNull()) {
      throw new IllegalArgumentException(what + " is missing; it is a document");
    }
    BsonValue read = read(value);
    if (!read.isDocument()) {
      throw new IllegalArgumentException(
          what
              + " is a document, not "
              + read.getBsonType().name().toLowerCase(java.util.Locale.ROOT));
    }
    return read.asDocument();
  }

  private BsonValue read(Value value, Purpose purpose, int depth) {
    if (value.isNull()) {
      return isUndefined(value) && purpose == Purpose.DISPLAY
          ? new BsonUndefined()
          : BsonNull.VALUE;
    }
    if (value.isBoolean()) {
      return BsonBoolean.valueOf(value.asBoolean());
    }
    if (value.isNumber()) {
      return isBigInt(value) ? bigInt(value, purpose) : number(value);
    }
    if (value.isString()) {
      return new BsonString(value.asString());
    }
    if (depth > DEEPEST) {
      if (purpose == Purpose.DISPLAY) {
        return new Verbatim("[Circular]");
      }
      throw new IllegalArgumentException(
          "The value contains itself, or is nested more than " + DEEPEST + " levels deep");
    }
    return object(value, purpose, depth);
  }

  static boolean isUndefined(Value value) {
    return value.isNull() && value.toString().equals("undefined");
  }

  private BsonValue object(Value value, Purpose purpose, int depth) {
    if (value.isHostObject()) {
      return new Verbatim("[Host object]");
    }
    if (isFunction(value)) {
      return purpose == Purpose.DOCUMENT
          ? new BsonJavaScript(value.invokeMember("toString").asString())
          : new Verbatim(functionText(value));
    }
    String kind = value.hasMembers() ? kind(value) : "other";
    if (value.hasArrayElements() && !kind.equals("bytes")) {
      return array(value, purpose, depth);
    }
    boolean shown = purpose == Purpose.DISPLAY;
    return switch (kind) {
      case "object" -> document(value, purpose, depth);
      case "custom" ->
          shown
              ? document(value, purpose, depth)
              : read(value.invokeMember("toBSON"), purpose, depth + 1);
      case "map" -> map(value, purpose, depth);
      case "date" -> date(value, purpose);
      case "set" -> shown ? set(value, depth) : document(value, purpose, depth);
      case "error" -> shown ? new Verbatim("[" + value + "]") : document(value, purpose, depth);
      case "shown", "cursor", "stream", "deferred", "promise", "other" ->
          ofJavaScriptAlone(value, kind, purpose);
      default -> scalar(value, kind, depth);
    };
  }

  private BsonDocument map(Value map, Purpose purpose, int depth) {
    BsonDocument document = new BsonDocument();
    for (Value entries = map.getHashEntriesIterator(); entries.hasIteratorNextElement(); ) {
      Value entry = entries.getIteratorNextElement();
      Value key = entry.getArrayElement(0);
      document.put(
          key.isString() ? key.asString() : key.toString(),
          read(entry.getArrayElement(1), purpose, depth + 1));
    }
    return document;
  }

  private Verbatim set(Value set, int depth) {
    List<String> elements = new ArrayList<>();
    for (Value each = set.getIterator(); each.hasIteratorNextElement(); ) {
      BsonValue element = read(each.getIteratorNextElement(), Purpose.DISPLAY, depth + 1);
      elements.add(Pretty.line(element, Palette.PLAIN));
    }
    return new Verbatim(
        elements.isEmpty()
            ? "Set(0) {}"
            : "Set(" + elements.size() + ") { " + String.join(", ", elements) + " }");
  }

  private Verbatim ofJavaScriptAlone(Value value, String kind, Purpose purpose) {
    if (purpose != Purpose.DISPLAY) {
      throw new IllegalArgumentException(
          "A document cannot hold " + value.getMetaObject().getMetaSimpleName() + " objects");
    }
    return new Verbatim(
        switch (kind) {
          case "shown" -> text(value);
          case "cursor", "stream", "deferred" -> "[Cursor]";
          case "promise" -> "[Promise]";
          default -> value.toString();
        });
  }

  private static String functionText(Value function) {
    Value name = function.getMember("name");
    boolean named = name != null && name.isString() && !name.asString().isEmpty();
    return named ? "[Function: " + name.asString() + "]" : "[Function (anonymous)]";
  }

  private static BsonValue number(Value value) {
    return value.fitsInInt() ? new BsonInt32(value.asInt()) : new BsonDouble(value.asDouble());
  }

  private static BsonValue bigInt(Value value, Purpose purpose) {
    if (purpose == Purpose.DISPLAY) {
      return new Verbatim(value.asBigInteger() + "n");
    }
    if (!value.fitsInLong()) {
      throw new IllegalArgumentException(value + " does not fit into 64 bits");
    }
    return new BsonInt64(value.asLong());
  }

  private static boolean isBigInt(Value value) {
    Value meta = value.getMetaObject();
    return meta != null && meta.getMetaSimpleName().equals("bigint");
  }

  private static BsonValue date(Value value, Purpose purpose) {
    if (value.isInstant()) {
      return new BsonDateTime(value.asInstant().toEpochMilli());
    }
    if (purpose != Purpose.DISPLAY) {
      throw new IllegalArgumentException("The date is invalid");
    }
    return new Verbatim("Invalid Date");
  }

  private BsonArray array(Value value, Purpose purpose, int depth) {
    Set<String> doubles = doublesOf(value);
    BsonArray array = new BsonArray();
    for (long i = 0; i < value.getArraySize(); i++) {
      Value element = value.getArrayElement(i);
      array.add(
          !doubles.isEmpty() && doubles.contains(Long.toString(i))
              ? new BsonDouble(element.asDouble())
              : withoutFunction(read(element, purpose, depth + 1), purpose));
    }
    return array;
  }

  /** In an array a function becomes null, so that the other elements keep their index. */
  private static BsonValue withoutFunction(BsonValue value, Purpose purpose) {
    return purpose == Purpose.JSON && value instanceof Verbatim ? BsonNull.VALUE : value;
  }

  private BsonDocument document(Value value, Purpose purpose, int depth) {
    Set<String> doubles = doublesOf(value);
    BsonDocument document = new BsonDocument();
    for (String key : value.getMemberKeys()) {
      Value field = value.getMember(key);
      if (!doubles.isEmpty() && doubles.contains(key)) {
        document.put(key, new BsonDouble(field.asDouble()));
      } else if (purpose != Purpose.JSON || !isFunction(field)) {
        document.put(key, read(field, purpose, depth + 1));
      }
    }
    return document;
  }

  private Set<String> doublesOf(Value object) {
    if (!writer.hasRememberedDoubles()) {
      return Set.of();
    }
    Value keys = rememberedDoubles.execute(object);
    if (keys.getArraySize() == 0) {
      return Set.of();
    }
    Set<String> all = new HashSet<>();
    for (long i = 0; i < keys.getArraySize(); i++) {
      all.add(keys.getArrayElement(i).asString());
    }
    return all;
  }

  private BsonValue scalar(Value value, String kind, int depth) {
    if (kind.equals("regExp")) {
      return new BsonRegularExpression(
          value.getMember("source").asString(), bsonOptions(value.getMember("flags").asString()));
    }
    if (kind.equals("bytes")) {
      return new BsonBinary(bytes(value));
    }
    String text = value.getMember("_text").asString();
    Value tag = value.getMember("_tag");
    return switch (kind) {
      case "objectId" -> new BsonObjectId(new ObjectId(text));
      case "long" -> new BsonInt64(new BigInteger(text).longValue());
      case "int" -> new BsonInt32(Integer.parseInt(text));
      case "double" -> new BsonDouble(Double.parseDouble(text));
      case "decimal" -> new BsonDecimal128(Decimal128.parse(text));
      case "timestamp" -> new BsonTimestamp(Long.parseUnsignedLong(text));
      case "binary" -> new BsonBinary((byte) tag.asInt(), Base64.getDecoder().decode(text));
      case "minKey" -> new BsonMinKey();
      case "maxKey" -> new BsonMaxKey();
      case "symbol" -> new BsonSymbol(text);
      case "bsonRegExp" -> new BsonRegularExpression(text, tag.asString());
      case "code" ->
          tag.isNull()
              ? new BsonJavaScript(text)
              : new BsonJavaScriptWithScope(text, document(tag, Purpose.DOCUMENT, depth + 1));
      case "opaque" -> tag.asHostObject();
      default -> throw new IllegalStateException("a value of unknown kind " + kind);
    };
  }

  /**
   * The global and sticky flags only affect how JavaScript continues a search, so they are dropped.
   */
  private static String bsonOptions(String flags) {
    StringBuilder options = new StringBuilder();
    for (char flag : new char[] {'i', 'm', 's', 'u'}) {
      if (flags.indexOf(flag) >= 0) {
        options.append(flag);
      }
    }
    return options.toString();
  }

  /** The bytes of a {@code Uint8Array}. */
  static byte[] bytes(Value array) {
    byte[] bytes = new byte[array.getMember("byteLength").asInt()];
    long offset = array.getMember("byteOffset").asLong();
    array.getMember("buffer").readBuffer(offset, bytes, 0, bytes.length);
    return bytes;
  }
}
