// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;

/** The rules for the names of variables in expressions. */
final class VariableNames {
  private VariableNames() {}

  /**
   * Checks the name of a variable that the user defines: a lower case letter, then letters or
   * digits.
   */
  static void checkUser(String name) {
    check(name, 'a', 'z');
  }

  /** Checks the name of a variable that is read: a user's or, in upper case, a system variable. */
  static void checkRead(String name) {
    check(name, 'A', 'z');
  }

  private static void check(String name, char from, char to) {
    if (name.isEmpty()) {
      throw new TapdbException(ErrorCode.FAILED_TO_PARSE, "empty variable names are not allowed");
    }
    if (name.equals("CURRENT")) {
      return;
    }
    char first = name.charAt(0);
    if (first < 128 && !(first >= from && first <= to && Character.isLetter(first))) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "'" + name + "' starts with an invalid character for a user variable name");
    }
    for (int i = 1; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c < 128 && c != '_' && !Character.isLetterOrDigit(c)) {
        throw new TapdbException(
            ErrorCode.FAILED_TO_PARSE,
            "'" + name + "' contains an invalid character for a variable name: '" + c + "'");
      }
    }
  }
}
