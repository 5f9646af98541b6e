// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cli;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Asks for a password: at the terminal without showing it, also if input and output are redirected,
 * and otherwise as the next line of standard input.
 */
public final class Passwords {
  /** What people are asked. */
  public static final String PROMPT = "Enter password: ";

  private static final File TERMINAL = new File("/dev/tty");

  private Passwords() {}

  /**
   * Reads a password.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static String ask() {
    if (hasTerminal()) {
      return askAtTerminal();
    }
    try {
      return given(Terminals.readLine(System.in));
    } catch (IOException unreadable) {
      throw missing();
    }
  }

  private static boolean hasTerminal() {
    return Terminals.isInput() || Terminals.isError();
  }

  /** Like {@link #ask}, for tools whose standard input is data. */
  public static String askAtTerminal() {
    if (!hasTerminal()) {
      throw missing();
    }
    try (InputStream keys = new FileInputStream(TERMINAL)) {
      return askUnseen(() -> Terminals.readLine(keys));
    } catch (IOException noTerminal) {
      throw missing();
    }
  }

  /** A way to read what is typed at the terminal. */
  @FunctionalInterface
  public interface Keys {
    /** The next line, or null at the end. */
    String readLine() throws IOException;
  }

  /**
   * Prompts, and reads a password while the terminal does not show what is typed.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static String askUnseen(Keys keys) throws IOException {
    String settings = stty("-g");
    Thread ifInterrupted = Thread.ofPlatform().unstarted(() -> restore(settings));
    Runtime.getRuntime().addShutdownHook(ifInterrupted);
    try {
      stty("-echo");
      System.err.print(PROMPT);
      return given(keys.readLine());
    } finally {
      restore(settings);
      Runtime.getRuntime().removeShutdownHook(ifInterrupted);
    }
  }

  private static void restore(String settings) {
    try {
      stty(settings);
    } catch (IOException gone) {
      // a terminal that is gone has no settings
    }
    System.err.println();
  }

  private static String stty(String argument) throws IOException {
    Process stty = new ProcessBuilder("stty", argument).redirectInput(TERMINAL).start();
    String output = new String(stty.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (stty.onExit().join().exitValue() != 0) {
      throw new IOException("stty failed");
    }
    return output.strip();
  }

  private static String given(String line) {
    if (line == null || line.isEmpty()) {
      throw missing();
    }
    return line;
  }

  private static IllegalArgumentException missing() {
    return new IllegalArgumentException(
        "No password was entered. Without a terminal, set " + LoginOptions.PASSWORD_VARIABLE + ".");
  }
}
