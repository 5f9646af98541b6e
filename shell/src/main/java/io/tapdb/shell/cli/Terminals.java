// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;

/** Which standard streams are terminals, as reported by the launcher, and their settings. */
public final class Terminals {
  private static final String STREAMS = System.getProperty("tapdb.terminals", "");

  private Terminals() {}

  /** Whether the input is typed. */
  public static boolean isInput() {
    return STREAMS.contains("0");
  }

  /** Whether the output goes to a terminal. */
  public static boolean isOutput() {
    return STREAMS.contains("1");
  }

  /** Whether messages and progress go to a terminal. */
  public static boolean isError() {
    return STREAMS.contains("2");
  }

  /** Whether a terminal knows no control sequences, as with {@code TERM=dumb}. */
  public static boolean isDumb(Terminal terminal) {
    return terminal.getType().startsWith(Terminal.TYPE_DUMB);
  }

  /** Reads a line and no more, so that others can read what follows; null at the end. */
  public static String readLine(InputStream in) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int next = in.read();
    if (next < 0) {
      return null;
    }
    for (; next >= 0 && next != '\n'; next = in.read()) {
      bytes.write(next);
    }
    String line = bytes.toString(StandardCharsets.UTF_8);
    return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
  }

  /**
   * Lets a program read keys as they are pressed, without showing them. Ctrl-C remains a signal.
   *
   * @return the terminal's settings before, to be restored at the end
   */
  public static Attributes readKeys(Terminal terminal) {
    Attributes before = terminal.enterRawMode();
    Attributes changed = terminal.getAttributes();
    changed.setLocalFlag(Attributes.LocalFlag.ISIG, true);
    terminal.setAttributes(changed);
    return before;
  }
}
