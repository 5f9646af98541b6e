// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

/** An error code that clients match on, from either enum or given by its number. */
public sealed interface AnyErrorCode permits ErrorCode, QueryErrorCode, AnyErrorCode.Location {
  /** A code that MongoDB does not name. */
  record Location(int code) implements AnyErrorCode {
    @Override
    public String codeName() {
      return locationName(code);
    }
  }

  /** The code with this number, for one that stands in a single place, beside its message. */
  static AnyErrorCode of(int code) {
    ErrorCode named = ErrorCode.of(code);
    return named == null ? new Location(code) : named;
  }

  int code();

  String codeName();

  /** The name of a code that MongoDB does not name: {@code Location} and the number. */
  static String locationName(int code) {
    return "Location" + code;
  }
}
