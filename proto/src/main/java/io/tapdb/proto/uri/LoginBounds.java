// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.uri;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that it is clear where the login of a connection string ends. In {@code
 * mongodb://ann:p@ss/word@db}, a parser would find the host {@code ss}, send that name to DNS and
 * print it in its error. So every reader of URIs asks here first.
 *
 * <p>Such a password leaves the real {@code @} at a place where none belongs, or in an option that
 * takes any text. There it passes only if the URI is complete before the option, and does not seem
 * to go on after the {@code @}.
 */
public final class LoginBounds {
  private static final Pattern SCHEME = Pattern.compile("^(?:tapdb|mongodb|mongodb\\+srv)://");

  /** The options whose values are free text, which may have an {@code @}. */
  private static final Pattern FREE_TEXT =
      Pattern.compile(
          "(?i)(?:appName|replicaSet|readPreferenceTags|auth(?:Source|MechanismProperties)"
              + "|(?:tls|ssl|proxy)[a-z]*(?:File|Password|Username))=");

  /** A host whose port is a number. */
  private static final Pattern HOST = Pattern.compile("(?:\\[[^\\]]*]|[^:]+)(?::\\d+)?");

  /** How a URI goes on after its login, unlike a name such as me@corp or @shop/cart. */
  private static final Pattern REST_OF_URI = Pattern.compile("@[^@/]*:\\d+(?:$|[,/])|@.*\\?");

  private static final Pattern OF_PASSWORD = Pattern.compile("(?i)[a-z]*Password=");

  private LoginBounds() {}

  /**
   * Refuses a URI, with or without a scheme, whose password may have an unescaped {@code @}, {@code
   * /} or {@code ?}.
   *
   * @throws IllegalArgumentException as {@link #notEncoded} makes it
   */
  public static void check(String uri) {
    String[] placeAndQuery = SCHEME.matcher(uri).replaceFirst("").split("\\?", 2);
    String place = placeAndQuery[0];
    int at = place.lastIndexOf('@');
    if (at != place.indexOf('@') || place.lastIndexOf('/', at) >= 0) {
      throw notEncoded();
    }
    for (String option : (placeAndQuery.length == 1 ? "" : placeAndQuery[1]).split("&", -1)) {
      if (option.contains("@") && mayEndLogin(option, place)) {
        throw notEncoded();
      }
    }
  }

  /**
   * Whether the {@code @} in an option may be the one after a password such as {@code 1?appName=}.
   */
  private static boolean mayEndLogin(String option, String place) {
    if (!FREE_TEXT.matcher(option).lookingAt()) {
      return true;
    }
    if (place.indexOf(':') < 0) {
      return false;
    }
    int slash = place.indexOf('/');
    return slash < 0
        || !Stream.of(place.substring(place.indexOf('@') + 1, slash).split(",", -1))
            .allMatch(HOST.asMatchPredicate())
        || (!OF_PASSWORD.matcher(option).lookingAt() && REST_OF_URI.matcher(option).find());
  }

  /** The error for a URI that may have a password in the wrong place; it repeats nothing of it. */
  public static IllegalArgumentException notEncoded() {
    return new IllegalArgumentException(
        "The URI's credentials cannot be read: percent-encode the password and the user name"
            + " (@ is %40, : is %3A, / is %2F, ? is %3F, & is %26, % is %25), and an @ in an option.");
  }
}
