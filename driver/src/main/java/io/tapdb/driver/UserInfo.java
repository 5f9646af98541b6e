// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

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
    if (parts.length > 2 || text.indexOf('@') >= 0) {
      throw notEncoded();
    }
    try {
      return new UserInfo(
          TapUri.decode(parts[0]), parts.length == 1 ? null : TapUri.decode(parts[1]));
    } catch (IllegalArgumentException noEscape) {
      throw notEncoded();
    }
  }

  /** The error for a URI that may have a password in the wrong place; it repeats nothing of it. */
  static IllegalArgumentException notEncoded() {
    return new IllegalArgumentException(
        "The URI's credentials cannot be read: percent-encode the password and the user name"
            + " (@ is %40, : is %3A, / is %2F, ? is %3F, & is %26, % is %25).");
  }

  @Override
  public String toString() {
    return String.valueOf(user);
  }
}
