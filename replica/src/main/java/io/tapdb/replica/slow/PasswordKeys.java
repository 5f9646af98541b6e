// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Recognises users' password keys by their form, in whichever command, collection or message they
 * stand: a key is a field {@code salt}, {@code storedKey} or {@code serverKey} whose path names a
 * SCRAM mechanism. That holds for a user's document, for an update or a filter with dotted names,
 * for a difference in the oplog, and for any of them as text.
 *
 * <p>An application's own {@code salt} or {@code serverKey} has no such path, and stays.
 */
public final class PasswordKeys {
  private static final String MECHANISM = "SCRAM-SHA-";
  private static final byte[] MECHANISM_BYTES = MECHANISM.getBytes(US_ASCII);
  private static final String NAMES = "(?:salt|storedKey|serverKey)";
  private static final Pattern NAME = Pattern.compile("(?:^|\\.)" + NAMES + "$");
  private static final Pattern IN_TEXT =
      Pattern.compile("(" + NAMES + "\\\\*+[\"']?\\s*+:\\s*+\\\\*+[\"'])[A-Za-z0-9+/=]++");

  private PasswordKeys() {}

  /** The document without the fields that hold keys; the same instance if it names no mechanism. */
  public static Doc removedFrom(Doc document) {
    return hidden(document, Value.MISSING);
  }

  /** The document with a mask for each field that holds keys. */
  static Doc maskedIn(Doc document) {
    return hidden(document, Value.of(Secrets.MASK));
  }

  /** The text with a mask for each key that it quotes. */
  static String maskedIn(String text) {
    return text.contains(MECHANISM) ? IN_TEXT.matcher(text).replaceAll("$1" + Secrets.MASK) : text;
  }

  /** Whether the document holds a key. */
  static boolean areIn(Doc document) {
    return !maskedIn(document).sameBytes(document);
  }

  private static Doc hidden(Doc document, Value instead) {
    return namesMechanism(document)
        ? copy(document, instead, new DocWriter(document.length())).build()
        : document;
  }

  /** Spares nearly all documents the walk through their fields. */
  private static boolean namesMechanism(Doc document) {
    byte[] bytes = document.bytes();
    int length = MECHANISM_BYTES.length;
    int last = document.offset() + document.length() - length;
    for (int at = document.offset(); at <= last; at++) {
      if (bytes[at] == MECHANISM_BYTES[0]
          && Arrays.equals(bytes, at, at + length, MECHANISM_BYTES, 0, length)) {
        return true;
      }
    }
    return false;
  }

  private static DocWriter copy(Doc from, Value instead, DocWriter into) {
    FieldCursor field = from.fields();
    while (field.next()) {
      String name = field.name();
      Value value = field.value();
      if ((name.endsWith("credentials") || name.contains(MECHANISM))
          && holdsKey(name, value, false)) {
        if (!instead.isMissing()) {
          into.put(name, instead);
        }
      } else if (value.isDocument() || value.isArray()) {
        copy(value.doc(), instead, value.isArray() ? into.openArray(name) : into.open(name))
            .close();
      } else if (value.isString() && value.string().contains(MECHANISM)) {
        into.put(name, maskedIn(value.string()));
      } else {
        into.copy(field);
      }
    }
    return into;
  }

  private static boolean holdsKey(String name, Value value, boolean isBelowMechanism) {
    boolean hasMechanism = isBelowMechanism || name.contains(MECHANISM);
    if (hasMechanism && NAME.matcher(name).find()) {
      return true;
    }
    FieldCursor field = (value.isDocument() || value.isArray() ? value.doc() : Doc.EMPTY).fields();
    while (field.next()) {
      if (holdsKey(field.name(), field.value(), hasMechanism)) {
        return true;
      }
    }
    return false;
  }
}
