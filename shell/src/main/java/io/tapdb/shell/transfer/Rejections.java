// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicLong;

/** Reports the rejected lines with their reasons; after the first few, they are only counted. */
final class Rejections {
  private static final int MAX_SHOWN = 1000;
  private static final int LONGEST_REASON = 300;

  private final PrintStream out;
  private final String unit;
  private final AtomicLong count = new AtomicLong();

  /**
   * Reports them.
   *
   * @param unit what the numbers count, such as lines
   */
  Rejections(PrintStream out, String unit) {
    this.out = out;
    this.unit = unit;
  }

  void add(long line, String reason) {
    long number = count.incrementAndGet();
    if (number <= MAX_SHOWN) {
      String text = reason.replaceAll("\\s+", " ");
      String shown =
          text.length() > LONGEST_REASON ? text.substring(0, LONGEST_REASON) + "…" : text;
      out.println(unit + " " + line + " rejected: " + shown);
    } else if (number == MAX_SHOWN + 1) {
      out.println("further rejected " + unit + "s are only counted");
    }
  }

  long count() {
    return count.get();
  }
}
