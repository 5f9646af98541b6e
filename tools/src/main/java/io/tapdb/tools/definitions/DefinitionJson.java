// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.BSONException;
import org.bson.BsonArray;
import org.bson.BsonBinaryWriter;
import org.bson.BsonDocument;
import org.bson.BsonInvalidOperationException;
import org.bson.BsonString;
import org.bson.BsonType;
import org.bson.BsonValue;
import org.bson.io.BasicOutputBuffer;
import org.bson.json.JsonMode;
import org.bson.json.JsonParseException;
import org.bson.json.JsonReader;
import org.bson.json.JsonWriterSettings;

/**
 * The text of a definition: relaxed Extended JSON that people edit. Queries and pipelines come back
 * from it as they were, and a mistake is reported with its line.
 */
public final class DefinitionJson {
  public static final int MAX_BYTES = 16 << 20;

  private static final JsonWriterSettings READABLE =
      JsonWriterSettings.builder()
          .outputMode(JsonMode.RELAXED)
          .indent(true)
          .newLineCharacters("\n")
          .build();

  /** The fields in the query language, whose results depend on the types of their numbers. */
  private static final Set<String> QUERIES =
      Set.of("pipeline", "validator", "filter", "query", "partialFilterExpression");

  /**
   * Finds comments, and the operator {@code $regex} as the value of a field. Strings and regular
   * expressions are matched only to be passed over.
   */
  private static final Pattern SPECIAL =
      Pattern.compile(
          "(?<comment>//|/\\*|#)"
              + "|(?<operator>:\\s*\\{\\s*(?<quote>[\"']?)\\$(?:regex|options))\\k<quote>(?=\\s*:)"
              + "|\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)*+'|/(?:[^/\\\\\\n]|\\\\.)*+/");

  /** Ends the operator's name while it is parsed, or the library would make a value of it. */
  private static final String MASK = "$masked";

  private DefinitionJson() {}

  static String write(Doc content) {
    return typed(Json.toBsonDocument(content), false).asDocument().toJson(READABLE) + "\n";
  }

  /** Marks the longs in queries that would be read as ints. */
  private static BsonValue typed(BsonValue value, boolean isInQuery) {
    if (value.isDocument()) {
      BsonDocument copy = new BsonDocument();
      value
          .asDocument()
          .forEach(
              (name, each) -> copy.put(name, typed(each, isInQuery || QUERIES.contains(name))));
      return copy;
    }
    if (value.isArray()) {
      return new BsonArray(value.asArray().stream().map(each -> typed(each, isInQuery)).toList());
    }
    return isInQuery && value.isInt64() && value.asInt64().intValue() == value.asInt64().getValue()
        ? new BsonDocument("$numberLong", new BsonString("" + value.asInt64().getValue()))
        : value;
  }

  /**
   * Reads the bytes of a file.
   *
   * @throws TapdbException whose message begins with the line
   */
  public static Doc parse(byte[] bytes) {
    Source source = new Source(masked(decoded(bytes)));
    BasicOutputBuffer buffer = new BasicOutputBuffer();
    try (BsonBinaryWriter writer = new BsonBinaryWriter(buffer);
        JsonReader reader = new StrictReader(source, buffer)) {
      writer.pipe(reader);
      if (reader.readBsonType() != BsonType.END_OF_DOCUMENT) {
        throw source.wrong("there is more text after the last brace");
      }
    } catch (BsonInvalidOperationException noDocument) {
      throw source.wrong("it is not a document in braces");
    } catch (JsonParseException | BSONException | IllegalArgumentException malformed) {
      throw source.wrong(malformed.getMessage());
    }
    return new Doc(buffer.toByteArray());
  }

  private static String decoded(byte[] bytes) {
    CharBuffer text = CharBuffer.allocate(bytes.length);
    if (StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), text, true).isError()) {
      throw wrong(text.flip(), text.length(), "the text is not UTF-8");
    }
    return text.flip().toString().replaceFirst("^\\uFEFF", "");
  }

  private static String masked(String text) {
    StringBuilder masked = new StringBuilder();
    Matcher found = SPECIAL.matcher(text);
    int copied = 0;
    while (found.find()) {
      if (found.group("comment") != null) {
        throw wrong(text, found.start(), "JSON has no comments");
      }
      if (found.group("operator") != null) {
        masked.append(text, copied, found.end("operator")).append(MASK);
        copied = found.end("operator");
      }
    }
    return masked.append(text, copied, text.length()).toString();
  }

  private static TapdbException wrong(CharSequence text, int at, String problem) {
    long line = 1 + text.chars().limit(Math.max(0, at)).filter(each -> each == '\n').count();
    return new TapdbException(ErrorCode.FAILED_TO_PARSE, "line " + line + ": " + problem);
  }

  /** A text that knows how far it has been read. */
  private static final class Source extends Reader {
    private final String text;
    private int next;

    Source(String text) {
      this.text = text;
    }

    @Override
    public int read(char[] into, int offset, int length) {
      if (next == text.length()) {
        return -1;
      }
      into[offset] = text.charAt(next++);
      return 1;
    }

    /** The error about what was read last. */
    TapdbException wrong(String problem) {
      return DefinitionJson.wrong(text, text.substring(0, next).stripTrailing().length(), problem);
    }

    /** The parser has read the value of the field too, and perhaps the line after it. */
    TapdbException repeated(String name) {
      int at = text.lastIndexOf(name, next - name.length());
      return DefinitionJson.wrong(text, at < 0 ? next : at, "\"" + name + "\" occurs twice");
    }

    @Override
    public void close() {}
  }

  /** Refuses a key that occurs twice in a document, and a document that is too large. */
  private static final class StrictReader extends JsonReader {
    private final Deque<Set<String>> names = new ArrayDeque<>();
    private final Source source;
    private final BasicOutputBuffer made;

    StrictReader(Source source, BasicOutputBuffer made) {
      super(source);
      this.source = source;
      this.made = made;
    }

    @Override
    public BsonType readBsonType() {
      if (made.getSize() > MAX_BYTES) {
        throw source.wrong("it is larger than 16 MiB as BSON");
      }
      return super.readBsonType();
    }

    @Override
    protected void doReadStartDocument() {
      super.doReadStartDocument();
      names.push(new HashSet<>());
    }

    @Override
    protected void doReadEndDocument() {
      super.doReadEndDocument();
      names.pop();
    }

    @Override
    public String readName() {
      String read = super.readName();
      String name = read.endsWith(MASK) ? read.substring(0, read.length() - MASK.length()) : read;
      if (!names.element().add(name)) {
        throw source.repeated(name);
      }
      return name;
    }
  }
}
