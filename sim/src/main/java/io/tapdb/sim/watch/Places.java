// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.watch;

import io.tapdb.document.bson.Doc;
import java.util.HexFormat;

/**
 * The texts of resume tokens, which clients may compare: timestamp, number of the change in its
 * entry, and which event of the change.
 */
final class Places {
  private static final String EVENT = "01";
  private static final String END = "02";
  private static final int TIMESTAMP_DIGITS = 16;
  private static final int DIGITS = 26;

  private Places() {}

  /** The place of a token, without the type byte that it has unless a member may be too old. */
  static String of(Doc token) {
    String text = token.get("_data").string();
    return text.substring(Math.max(0, text.length() - DIGITS));
  }

  /** The place behind a change. */
  static String of(long timestamp, int number) {
    return HexFormat.of().withUpperCase().toHexDigits(timestamp)
        + HexFormat.of().withUpperCase().toHexDigits(number)
        + EVENT;
  }

  /** The place behind everything up to that time. */
  static String behind(long timestamp) {
    return of(timestamp, -1);
  }

  /** The place behind the event that ends a stream after a change. */
  static String end(String change) {
    return change.substring(0, change.length() - EVENT.length()) + END;
  }

  /** The last place before an event. */
  static String before(String event) {
    int last = event.length() - 1;
    return event.substring(0, last) + (char) (event.charAt(last) - 1);
  }

  static boolean isEnd(String place) {
    return place.endsWith(END);
  }

  static long timestamp(String place) {
    return HexFormat.fromHexDigitsToLong(place, 0, TIMESTAMP_DIGITS);
  }
}
