// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import io.tapdb.invariant.io.LargeBuffers;
import java.io.StringWriter;
import java.io.Writer;
import org.bson.BSONException;
import org.bson.BsonBinary;
import org.bson.BsonBinaryReader;
import org.bson.BsonBinarySubType;
import org.bson.BsonBinaryWriter;
import org.bson.BsonDocument;
import org.bson.BsonInvalidOperationException;
import org.bson.BsonMaximumSizeExceededException;
import org.bson.BsonSerializationException;
import org.bson.BsonType;
import org.bson.ByteBufNIO;
import org.bson.io.BasicOutputBuffer;
import org.bson.io.BsonInput;
import org.bson.io.ByteBufferBsonInput;
import org.bson.json.JsonMode;
import org.bson.json.JsonParseException;
import org.bson.json.JsonReader;
import org.bson.json.JsonWriter;
import org.bson.json.JsonWriterSettings;

/** Converts documents to relaxed Extended JSON and back, using the BSON library. */
public final class Json {
  private static final JsonWriterSettings RELAXED =
      JsonWriterSettings.builder().outputMode(JsonMode.RELAXED).build();

  /** Start of the library's message that a document has more than a thousand levels. */
  private static final String TOO_DEEP = "Maximum serialization depth";

  private Json() {}

  public static String write(Doc document) {
    StringWriter text = new StringWriter(document.length() * 2);
    pipe(document, text);
    return text.toString();
  }

  /** Writes the document piece by piece; the writer may throw to end that. */
  public static void write(Doc document, Writer text) {
    pipe(document, text);
  }

  /** The value alone, without a field name. */
  public static String write(Value value) {
    return beginning(value, Integer.MAX_VALUE);
  }

  /** The first characters of a value's JSON. The rest is not converted. */
  public static String beginning(Value value, int maxChars) {
    if (value.isMissing()) {
      return "missing";
    }
    return LargeBuffers.take(value.length(), () -> convert(value, maxChars));
  }

  private static String convert(Value value, int maxChars) {
    int name = "{\"v\": ".length();
    BoundedText text = new BoundedText((long) name + maxChars);
    try {
      pipe(new DocWriter(value.length() + 16).put("v", value).build(), text);
      return text.kept.substring(name, text.kept.length() - 1);
    } catch (BoundedText.Full full) {
      return text.kept.substring(name);
    }
  }

  private static void pipe(Doc document, Writer text) {
    java.nio.ByteBuffer bytes =
        java.nio.ByteBuffer.wrap(document.bytes(), document.offset(), document.length()).slice();
    bytes.order(java.nio.ByteOrder.LITTLE_ENDIAN);
    try (BsonBinaryReader reader =
        new TolerantReader(new ByteBufferBsonInput(new ByteBufNIO(bytes)))) {
      new JsonWriter(text, RELAXED).pipe(reader);
    }
  }

  /**
   * Parses one document.
   *
   * @throws JsonParseException when the text is not Extended JSON
   */
  public static Doc parse(String json) {
    return read(json, Integer.MAX_VALUE);
  }

  /**
   * Parses one document from outside, whose text may be several times as long as its BSON.
   *
   * @param maxBytes parsing stops soon after the result has exceeded this size
   * @throws MalformedJson when it is malformed or exceeds a limit
   */
  public static Doc parse(String json, int maxBytes) {
    try {
      return read(json, maxBytes);
    } catch (BsonMaximumSizeExceededException tooLong) {
      throw new MalformedJson(MalformedJson.Kind.TOO_LONG, tooLong.getMessage(), tooLong);
    } catch (BsonSerializationException unfit) {
      throw new MalformedJson(
          String.valueOf(unfit.getMessage()).startsWith(TOO_DEEP)
              ? MalformedJson.Kind.TOO_DEEP
              : MalformedJson.Kind.SYNTAX,
          unfit.getMessage(),
          unfit);
    } catch (BsonInvalidOperationException noDocument) {
      throw new MalformedJson(
          MalformedJson.Kind.SYNTAX, "it is not a document in braces", noDocument);
    } catch (JsonParseException | BSONException | IllegalArgumentException malformed) {
      throw new MalformedJson(MalformedJson.Kind.SYNTAX, malformed.getMessage(), malformed);
    }
  }

  private static Doc read(String json, int maxBytes) {
    return LargeBuffers.take(json.length(), () -> toBson(json, maxBytes));
  }

  private static Doc toBson(String json, int maxBytes) {
    BasicOutputBuffer buffer = new BasicOutputBuffer(Math.max(64, json.length()));
    try (BsonBinaryWriter writer = new BsonBinaryWriter(buffer);
        JsonReader reader = new BoundedReader(json, buffer, maxBytes)) {
      writer.pipe(reader);
      if (reader.readBsonType() != BsonType.END_OF_DOCUMENT) {
        throw new JsonParseException("there is more text after the document");
      }
    }
    return new Doc(buffer.toByteArray());
  }

  /** Ends the writing at a length; the library's own limit only drops the rest, one by one. */
  private static final class BoundedText extends Writer {
    private final StringBuilder kept = new StringBuilder();
    private final long maxChars;

    private static final class Full extends RuntimeException {}

    BoundedText(long maxChars) {
      this.maxChars = maxChars;
    }

    @Override
    public void write(char[] chars, int from, int length) {
      write(new String(chars, from, length), 0, length);
    }

    /** The library writes strings one character at a time. */
    @Override
    public void write(int character) {
      if (kept.length() >= maxChars) {
        throw new Full();
      }
      kept.append((char) character);
    }

    @Override
    public void write(String text, int from, int length) {
      int fitting = (int) Math.min(length, maxChars - kept.length());
      kept.append(text, from, from + fitting);
      if (fitting < length) {
        throw new Full();
      }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }

  /** Also reads old binary data that lack their second length, which a node stores as they are. */
  private static final class TolerantReader extends BsonBinaryReader {
    TolerantReader(BsonInput input) {
      super(input);
    }

    @Override
    protected BsonBinary doReadBinaryData() {
      byte[] data = LargeBuffers.allocate(getBsonInput().readInt32());
      byte subtype = getBsonInput().readByte();
      getBsonInput().readBytes(data);
      boolean repeatsLength =
          subtype == BsonBinarySubType.OLD_BINARY.getValue()
              && data.length >= Integer.BYTES
              && LittleEndian.getInt(data, 0) == data.length - Integer.BYTES;
      return new BsonBinary(
          subtype,
          repeatsLength ? LargeBuffers.copyOfRange(data, Integer.BYTES, data.length) : data);
    }
  }

  /** A reader that stops when the document built so far exceeds the limit. */
  private static final class BoundedReader extends JsonReader {
    private final BasicOutputBuffer made;
    private final int maxBytes;

    BoundedReader(String json, BasicOutputBuffer made, int maxBytes) {
      super(json);
      this.made = made;
      this.maxBytes = maxBytes;
    }

    @Override
    public BsonType readBsonType() {
      if (made.getSize() > maxBytes) {
        throw new BsonMaximumSizeExceededException(
            "the document is longer than " + maxBytes + " bytes as BSON");
      }
      return super.readBsonType();
    }
  }

  /** The same document as an object of the BSON library. */
  public static BsonDocument toBsonDocument(Doc document) {
    return new org.bson.RawBsonDocument(document.bytes(), document.offset(), document.length());
  }
}
