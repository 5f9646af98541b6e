// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.scram;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import java.util.Base64;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** The syntax of SCRAM's messages: attributes such as {@code r=nonce}, separated by commas. */
final class ScramText {
  private static final int NONCE_BYTES = 24;
  private static final Pattern BAD_ESCAPE = Pattern.compile("=(?!2C|3D)");

  private ScramText() {}

  /**
   * The value of the attribute that has to stand at that place.
   *
   * @throws TapdbException if another one does, or none
   */
  static String attribute(String[] attributes, int place, char name) {
    if (place < 0 || place >= attributes.length || !attributes[place].startsWith(name + "=")) {
      throw malformed("the attribute '" + name + "' is not where it belongs");
    }
    return attributes[place].substring(2);
  }

  static String escape(String name) {
    return name.replace("=", "=3D").replace(",", "=2C");
  }

  static String unescape(String name) {
    if (BAD_ESCAPE.matcher(name).find()) {
      throw malformed("'=' in a name must be written as =3D");
    }
    return name.replace("=2C", ",").replace("=3D", "=");
  }

  static String nonce(RandomGenerator random) {
    byte[] bytes = new byte[NONCE_BYTES];
    random.nextBytes(bytes);
    return encode(bytes);
  }

  static String encode(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  /** The bytes of base64 text; none if it is malformed. */
  static byte[] decode(String text) {
    try {
      return Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException malformed) {
      return new byte[0];
    }
  }

  static TapdbException malformed(String why) {
    return new TapdbException(ErrorCode.PROTOCOL_ERROR, "malformed SCRAM message: " + why);
  }
}
