// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.print;

import java.util.List;
import java.util.Locale;

/** Numbers of bytes for people. */
public final class ByteSize {
  private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB");

  private ByteSize() {}

  /**
   * Such as {@code 813 MiB} or {@code 3.4 MiB}.
   *
   * @param wholeFrom from how many of a unit the decimal is left out
   */
  public static String text(long bytes, int wholeFrom) {
    if (bytes < 1024) {
      return bytes + " B";
    }
    int unit = Math.min((63 - Long.numberOfLeadingZeros(bytes)) / 10, UNITS.size());
    double size = bytes / Math.pow(1024, unit);
    return String.format(
        Locale.ROOT, size < wholeFrom ? "%.1f %s" : "%.0f %s", size, UNITS.get(unit - 1));
  }
}
