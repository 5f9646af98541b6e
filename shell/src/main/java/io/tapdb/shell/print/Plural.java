// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.print;

import java.util.Locale;

/** Counts in messages. */
public final class Plural {
  private Plural() {}

  /** A count with a noun whose plural ends in s: {@code 1 member}, {@code 1,200 members}. */
  public static String of(long count, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
  }
}
