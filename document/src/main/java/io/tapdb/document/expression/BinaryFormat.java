// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import io.tapdb.invariant.io.LargeBuffers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/** The {@code format} of {@code $convert}: how binary data is written as a string. */
enum BinaryFormat {
  AUTO,
  BASE64,
  BASE64URL,
  HEX,
  UTF8,
  UUID;

  static final int UUID_SUBTYPE = 4;

  static final int OLD_SUBTYPE = 2;
  private static final Pattern UUID_TEXT =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private final String label = name().toLowerCase(Locale.ROOT);

  /** The format of this name; null if the name is null or missing. */
  static BinaryFormat named(Value name) {
    if (name.isNullish()) {
      return null;
    }
    if (!name.isString()) {
      throw new TapdbException(
          QueryErrorCode.CONVERT_FORMAT_NOT_STRING,
          "$convert requires that 'format' be a string, found: " + BsonTypes.name(name.type()));
    }
    String wanted = name.string();
    for (BinaryFormat format : values()) {
      if (format.label.equals(wanted)) {
        return format;
      }
    }
    throw new TapdbException(
        QueryErrorCode.CONVERT_FORMAT_UNKNOWN, "Invalid 'format' argument for $convert: " + wanted);
  }

  /** The string for binary data. */
  Value write(Value binary) {
    return LargeBuffers.take(2L * binary.length(), () -> encode(binary));
  }

  private Value encode(Value binary) {
    byte[] data = binary.binaryData();
    boolean isUuid = binary.binarySubtype() == UUID_SUBTYPE && data.length == 16;
    return switch (this) {
      case AUTO -> (isUuid ? UUID : BASE64).write(binary);
      case BASE64 -> base64(Base64.getEncoder(), data);
      case BASE64URL -> base64(Base64.getUrlEncoder().withoutPadding(), data);
      case HEX -> {
        ValueLimits.checkBytes(2L * data.length);
        yield Value.of(HexFormat.of().withUpperCase().formatHex(data));
      }
      case UTF8 -> Utf8.of(checkUtf8(data), 0, data.length);
      case UUID -> {
        require(isUuid, "the data is not a UUID");
        ByteBuffer halves = ByteBuffer.wrap(data);
        yield Value.of(new java.util.UUID(halves.getLong(), halves.getLong()).toString());
      }
    };
  }

  private static Value base64(Base64.Encoder encoder, byte[] data) {
    ValueLimits.checkBytes(4L * data.length / 3);
    byte[] text = encoder.encode(data);
    return Utf8.of(text, 0, text.length);
  }

  /** The binary data for a string. */
  Value read(Value text, int subtype) {
    require(
        (this == UUID) == (subtype == UUID_SUBTYPE),
        "the format 'uuid' and the subtype 4 can only be used together");
    try {
      byte[] data = LargeBuffers.take(text.length(), () -> decode(text));
      // clients could not read anything else
      require(
          subtype != OLD_SUBTYPE || startsWithLength(data),
          "data of subtype 2 must start with its length");
      return Value.binary(subtype, data);
    } catch (IllegalArgumentException malformed) {
      throw failure(malformed.getMessage());
    }
  }

  private static boolean startsWithLength(byte[] data) {
    return data.length >= 4 && Value.of(BsonTypes.INT32, data, 0, 4).int32() == data.length - 4;
  }

  private byte[] decode(Value text) {
    return switch (this) {
      case AUTO -> throw failure("this format only converts to strings");
      case BASE64 -> {
        require(Utf8.length(text) % 4 == 0, "the length is not a multiple of 4");
        yield Base64.getDecoder().decode(text.string());
      }
      case BASE64URL -> Base64.getUrlDecoder().decode(text.string());
      case HEX -> HexFormat.of().parseHex(text.string());
      case UTF8 ->
          checkUtf8(
              Arrays.copyOfRange(
                  text.bytes(), Utf8.start(text), Utf8.start(text) + Utf8.length(text)));
      case UUID -> {
        require(UUID_TEXT.matcher(text.string()).matches(), "the string is not a UUID");
        yield HexFormat.of().parseHex(text.string().replace("-", ""));
      }
    };
  }

  private byte[] checkUtf8(byte[] data) {
    // decoding replaces what is malformed
    byte[] decoded = new String(data, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8);
    require(Arrays.equals(data, decoded), "the data is not UTF-8");
    return data;
  }

  private void require(boolean condition, String otherwise) {
    if (!condition) {
      throw failure(otherwise);
    }
  }

  private TapdbException failure(String reason) {
    return ValueConversion.failure(
        "Failed to convert with format '"
            + label
            + "' in $convert with no onError value: "
            + reason);
  }
}
