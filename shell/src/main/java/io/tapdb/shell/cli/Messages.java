// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cli;

import io.tapdb.shell.print.Printable;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.IntSupplier;

/**
 * Standard error while a tool runs. Messages quote names, files and servers, so a line and the
 * strings in a format are made {@link Printable}. Only {@code print} passes control sequences on,
 * for progress bars.
 */
public final class Messages extends PrintStream {
  private Messages(PrintStream target) {
    super(target, true, target.charset());
  }

  /** Runs a tool with this as its standard error, and returns its exit code. */
  public static int around(IntSupplier tool) {
    PrintStream before = System.err;
    System.setErr(new Messages(before));
    try {
      return tool.getAsInt();
    } finally {
      System.setErr(before);
    }
  }

  @Override
  public void println(String line) {
    super.println(Printable.line(String.valueOf(line)));
  }

  @Override
  public PrintStream format(Locale locale, String format, Object... arguments) {
    Object[] shown =
        Arrays.stream(arguments)
            .map(each -> each instanceof String text ? Printable.line(text) : each)
            .toArray();
    return super.format(locale, format, shown);
  }
}
