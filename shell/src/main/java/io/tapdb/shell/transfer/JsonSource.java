// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.bson.BsonInvalidOperationException;
import org.bson.BsonSerializationException;
import org.bson.RawBsonDocument;
import org.bson.json.JsonParseException;

/** Reads Extended JSON, canonical or relaxed, with one document per line or in an array. */
final class JsonSource implements DocumentSource {
  /** A date whose time zone has no colon, as older programs write it. */
  private static final Pattern OLD_DATE =
      Pattern.compile("(\"\\$date\"\\s*:\\s*\"[-0-9T:.]+[-+][0-9]{2})([0-9]{2}\")");

  /** Maximum number of digits of a 64-bit integer. */
  private static final int MAX_DIGITS = 19;

  private final TextInput in;
  private final DocumentScanner scanner;

  JsonSource(TextInput in) {
    this.in = in;
    this.scanner = new DocumentScanner(in);
  }

  @Override
  public Entry next() throws IOException {
    DocumentScanner.Piece piece = scanner.next();
    if (piece == null) {
      return null;
    }
    if (piece.problem() != null) {
      return Entry.rejected(piece.line(), piece.problem());
    }
    try {
      RawBsonDocument document = parse(decode(piece.text()));
      return Entry.of(piece.line(), document, document.getByteBuffer().remaining());
    } catch (CharacterCodingException notText) {
      return Entry.rejected(piece.line(), "it is not " + in.encoding());
    } catch (BsonSerializationException tooDeep) {
      return Entry.rejected(piece.line(), "it is nested too deep");
    } catch (JsonParseException
        | IllegalArgumentException
        | BsonInvalidOperationException unreadable) {
      return Entry.rejected(piece.line(), reason(unreadable));
    }
  }

  private static String reason(RuntimeException unreadable) {
    String message = String.valueOf(unreadable.getMessage());
    // the parser takes a leading slash for a regular expression
    return message.contains("found 'BsonRegularExpression") ? "JSON has no comments" : message;
  }

  private static String decode(byte[] text) throws CharacterCodingException {
    String decoded =
        StandardCharsets.UTF_8
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPORT)
            .decode(ByteBuffer.wrap(text))
            .toString();
    if (decoded.indexOf(Encodings.BROKEN) >= 0) {
      throw new CharacterCodingException();
    }
    return decoded;
  }

  /** Parses one document of Extended JSON. */
  static RawBsonDocument parse(String text) {
    try {
      return RawBsonDocument.parse(text);
    } catch (JsonParseException | NumberFormatException unreadable) {
      String newer = withDoubles(OLD_DATE.matcher(text).replaceAll("$1:$2"));
      if (newer.equals(text)) {
        throw unreadable;
      }
      return RawBsonDocument.parse(newer);
    }
  }

  /** Converts integers that exceed 64 bits to doubles. */
  private static String withDoubles(String text) {
    StringBuilder out = new StringBuilder(text.length() + 16);
    char quote = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      out.append(c);
      if (quote != 0) {
        if (c == '\\' && i + 1 < text.length()) {
          out.append(text.charAt(++i));
        } else if (c == quote) {
          quote = 0;
        }
      } else if (c == '"' || c == '\'') {
        quote = c;
      } else if (Character.isLetterOrDigit(c) || c == '-') {
        int end = i + 1;
        while (end < text.length() && isOfWord(text.charAt(end))) {
          end++;
        }
        out.append(text, i + 1, end);
        if (isTooLarge(text.substring(i, end))) {
          out.append(".0");
        }
        i = end - 1;
      }
    }
    return out.toString();
  }

  private static boolean isOfWord(char c) {
    return Character.isLetterOrDigit(c) || c == '.' || c == '+' || c == '-' || c == '_';
  }

  private static boolean isTooLarge(String word) {
    if (word.length() < MAX_DIGITS || !word.matches("-?[0-9]+")) {
      return false;
    }
    return new BigInteger(word).bitLength() >= Long.SIZE;
  }
}
