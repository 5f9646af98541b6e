// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.console;

import io.tapdb.shell.cli.Terminals;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;

/**
 * Keeps what is typed or pasted while a statement is running for the next prompt. The terminal goes
 * on marking pastes, so that their lines stay together and their tabs are text.
 */
final class TypeAhead implements AutoCloseable {
  private static final String MARK_PASTES = "\u001b[?2004h";
  private static final String MARK_NO_PASTES = "\u001b[?2004l";

  private final Terminal terminal;
  private final Attributes before;

  /** The terminal restores its settings itself if the process exits, and is closed then. */
  private final Thread ifExited;

  TypeAhead(Terminal terminal) {
    this.terminal = terminal;
    String atExit = ifKnown(MARK_NO_PASTES);
    this.ifExited = Thread.ofPlatform().unstarted(() -> System.out.print(atExit));
    // otherwise the terminal would show input at once, and cut long lines
    this.before = Terminals.readKeys(terminal);
    Runtime.getRuntime().addShutdownHook(ifExited);
    keep();
  }

  /** To be called after each prompt, because the line editor turns the marks off. */
  void keep() {
    print(MARK_PASTES);
  }

  private String ifKnown(String control) {
    return Terminals.isDumb(terminal) ? "" : control;
  }

  private void print(String control) {
    terminal.writer().print(ifKnown(control));
    terminal.flush();
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(ifExited);
    print(MARK_NO_PASTES);
    terminal.setAttributes(before);
  }
}
