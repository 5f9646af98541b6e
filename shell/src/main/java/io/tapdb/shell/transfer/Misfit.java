// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

/** A cell that is no value of its column's type. The message says why, without naming the cell. */
final class Misfit extends Exception {
  private static final long serialVersionUID = 1L;
  private static final int LONGEST_QUOTE = 60;

  Misfit(String why) {
    super(why, null, false, false);
  }

  /** A text in quotes for a message: on one line, and shortened if it is long. */
  static String quoted(String text) {
    String shown = text.length() > LONGEST_QUOTE ? text.substring(0, LONGEST_QUOTE) + "…" : text;
    return "'" + shown.replaceAll("\\R", " ") + "'";
  }
}
