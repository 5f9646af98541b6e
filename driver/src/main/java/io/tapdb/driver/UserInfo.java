// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import io.tapdb.proto.uri.LoginBounds;

/**
 * The user and the password of a {@link TapUri}.
 *
 * @param user its name, or null
 * @param password its password, or null
 */
record UserInfo(String user, String password) {
  static final UserInfo NONE = new UserInfo(null, null);

  /** Parses what stands before the last {@code @}. */
  static UserInfo parse(String text) {
    String[] parts = text.split(":", -1);
    if (parts.length > 2) {
      throw LoginBounds.notEncoded();
    }
    try {
      return new UserInfo(
          TapUri.decode(parts[0]), parts.length == 1 ? null : TapUri.decode(parts[1]));
    } catch (IllegalArgumentException noEscape) {
      throw LoginBounds.notEncoded();
    }
  }

  @Override
  public String toString() {
    return String.valueOf(user);
  }
}
