// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks the passwords of connection strings, wherever in a text or a document they stand. Those
 * that reach a log are mostly malformed, so no URI is parsed, and too much is masked rather than
 * too little. The time is linear in the length of the text.
 */
final class UriPasswords {
  /** {@code ://USER:}, unless a port follows; such a password may have any characters. */
  private static final Pattern USER =
      Pattern.compile("://[^\\s:/\\[]*+:(?!\\d++(?:[/,?:;.)\\s'\"]|$))");

  private static final Pattern WORD = Pattern.compile("[^\\s'\"]++");

  private static final Pattern OPTION =
      Pattern.compile(
          "(?i)([?&;](?:\\w{0,40}(?:password|pwd|secret|token)|authMechanismProperties)=)[^&\\s]++");

  private UriPasswords() {}

  /** The text without passwords. */
  static String mask(String text) {
    String shown =
        text.indexOf('=') < 0 ? text : OPTION.matcher(text).replaceAll("$1" + Secrets.MASK);
    int end = endOfLogin(shown);
    if (end < 0) {
      return shown;
    }
    Matcher user = USER.matcher(shown);
    if (user.find() && user.end() <= end) {
      shown = shown.substring(0, user.end()) + Secrets.MASK + shown.substring(end);
    }
    return WORD.matcher(shown).replaceAll(word -> Matcher.quoteReplacement(maskWord(word.group())));
  }

  /** The last {@code @}, or else the last that is percent-encoded; -1 for neither. */
  private static int endOfLogin(String text) {
    int at = text.lastIndexOf('@');
    return at < 0 ? text.lastIndexOf("%40") : at;
  }

  /** {@code USER:PASSWORD@HOST} without a scheme, or with a password that begins like a port. */
  private static String maskWord(String word) {
    int end = word.lastIndexOf('@');
    int scheme = word.indexOf("://");
    int colon = word.indexOf(':', scheme >= 0 && scheme < end ? scheme + 1 : 0);
    return colon < 0 || colon > end || word.startsWith("mailto:")
        ? word
        : word.substring(0, colon + 1) + Secrets.MASK + word.substring(end);
  }

  /** The document without passwords in its strings and names; the same instance if it has none. */
  static Doc mask(Doc document) {
    return hasAny(document) ? copy(document, new DocWriter(document.length())).build() : document;
  }

  private static boolean hasAny(Doc document) {
    FieldCursor field = document.fields();
    while (field.next()) {
      Value value = field.value();
      if (hasAny(field.name())
          || (value.isString() && hasAny(value.string()))
          || ((value.isDocument() || value.isArray()) && hasAny(value.doc()))) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasAny(String text) {
    return !mask(text).equals(text);
  }

  private static DocWriter copy(Doc from, DocWriter into) {
    FieldCursor field = from.fields();
    while (field.next()) {
      String name = mask(field.name());
      Value value = field.value();
      if (value.isDocument() || value.isArray()) {
        copy(value.doc(), value.isArray() ? into.openArray(name) : into.open(name)).close();
      } else {
        into.put(name, value.isString() ? Value.of(mask(value.string())) : value);
      }
    }
    return into;
  }
}
