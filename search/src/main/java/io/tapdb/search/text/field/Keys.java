// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.Indexed;
import java.util.Arrays;
import java.util.Locale;
import org.apache.lucene.util.BytesRef;

/** Encodes values of any kind as bytes that sort as the values do in MongoDB. */
public final class Keys {
  /** As in MongoDB, the rest of a longer token is ignored. */
  private static final int MAX_TOKEN_CHARS = 8181;

  private Keys() {}

  public static BytesRef of(Value value) {
    return new BytesRef(new KeyWriter().add(value, false).toByteArray());
  }

  /** The key of a string in a field of type {@code token}. */
  public static BytesRef ofToken(String text, Indexed.Token type) {
    String token = text;
    if (text.length() > MAX_TOKEN_CHARS) {
      boolean splitsPair = Character.isLowSurrogate(text.charAt(MAX_TOKEN_CHARS));
      token = text.substring(0, MAX_TOKEN_CHARS - (splitsPair ? 1 : 0));
    }
    return of(Value.of(type.lowercase() ? token.toLowerCase(Locale.ROOT) : token));
  }

  /** Lies below all strings or ObjectIds, whichever the key is, and above all other keys below. */
  public static BytesRef beforeKind(BytesRef key) {
    return new BytesRef(new byte[] {key.bytes[key.offset]});
  }

  /** The counterpart of {@link #beforeKind}, above them. */
  public static BytesRef afterKind(BytesRef key) {
    return new BytesRef(new byte[] {(byte) (key.bytes[key.offset] + 1)});
  }

  /** The string of a token's key, or any other value but a number. */
  public static Value string(BytesRef key) {
    return new KeyReader(bytes(key), new byte[0]).next(false);
  }

  public static byte[] bytes(BytesRef key) {
    return Arrays.copyOfRange(key.bytes, key.offset, key.offset + key.length);
  }
}
