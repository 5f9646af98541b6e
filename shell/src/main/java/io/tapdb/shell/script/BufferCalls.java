// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;

/** Converts between text and bytes as leniently as the {@code Buffer} of Node.js. */
final class BufferCalls {
  private BufferCalls() {}

  static void addTo(HostFunctions table, ScriptArguments crossing) {
    table.add(
        "encode",
        arguments ->
            crossing.writer().bytes(encode(arguments[0].asString(), arguments[1].asString())));
    table.add("decode", arguments -> decode(JsReader.bytes(arguments[0]), arguments[1].asString()));
  }

  private static byte[] encode(String text, String encoding) {
    return switch (encoding) {
      case "hex" -> ofHex(text);
      case "base64", "base64url" -> ofBase64(text);
      case "latin1", "ascii" -> lowBytes(text);
      case "utf16le" -> text.getBytes(StandardCharsets.UTF_16LE);
      default -> text.getBytes(StandardCharsets.UTF_8);
    };
  }

  private static String decode(byte[] bytes, String encoding) {
    return switch (encoding) {
      case "hex" -> HexFormat.of().formatHex(bytes);
      case "base64" -> Base64.getEncoder().encodeToString(bytes);
      case "base64url" -> Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
      case "latin1" -> new String(bytes, StandardCharsets.ISO_8859_1);
      case "ascii" -> ascii(bytes);
      case "utf16le" -> new String(bytes, 0, bytes.length & ~1, StandardCharsets.UTF_16LE);
      default -> new String(bytes, StandardCharsets.UTF_8);
    };
  }

  /** The bytes end before the first pair of characters that are not both digits. */
  private static byte[] ofHex(String text) {
    int digits = 0;
    while (digits < text.length() && HexFormat.isHexDigit(text.charAt(digits))) {
      digits++;
    }
    return HexFormat.of().parseHex(text, 0, digits & ~1);
  }

  /** Both alphabets count, other characters are skipped, and the bytes end at the padding. */
  private static byte[] ofBase64(String text) {
    int padding = text.indexOf('=');
    String digits =
        (padding < 0 ? text : text.substring(0, padding))
            .replace('-', '+')
            .replace('_', '/')
            .replaceAll("[^A-Za-z0-9+/]", "");
    boolean hasSpareDigit = digits.length() % 4 == 1;
    return Base64.getDecoder()
        .decode(hasSpareDigit ? digits.substring(0, digits.length() - 1) : digits);
  }

  private static byte[] lowBytes(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
    text.chars().forEach(bytes::write);
    return bytes.toByteArray();
  }

  private static String ascii(byte[] bytes) {
    StringBuilder text = new StringBuilder(bytes.length);
    for (byte each : bytes) {
      text.append((char) (each & 0x7f));
    }
    return text.toString();
  }
}
