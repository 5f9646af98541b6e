// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.console;

import io.tapdb.driver.TapException;
import io.tapdb.shell.cli.Passwords;
import io.tapdb.shell.cli.Terminals;
import io.tapdb.shell.cli.Version;
import io.tapdb.shell.print.Printable;
import io.tapdb.shell.script.ResultPrinter;
import io.tapdb.shell.script.ScriptEngine;
import io.tapdb.shell.script.ScriptFailure;
import io.tapdb.shell.script.ShellClient;
import io.tapdb.shell.script.ShellOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bson.Document;
import org.graalvm.polyglot.PolyglotException;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.Terminal.SignalHandler;
import org.jline.terminal.TerminalBuilder;

/** The interactive shell: reads a line, runs it and prints the result. */
final class InteractiveShell {
  private static final String HISTORY = ".tapdb_history";

  private final ScriptEngine engine;
  private final ShellClient client;
  private final ShellOutput output;
  private final boolean quiet;
  private final Statements statements;
  private final ServerState state;

  InteractiveShell(ScriptEngine engine, ShellClient client, ShellOutput output, boolean quiet) {
    this.engine = engine;
    this.client = client;
    this.output = output;
    this.quiet = quiet;
    this.statements =
        new Statements(engine, new ResultPrinter(engine, output, ResultPrinter.Form.PAGES));
    this.state = new ServerState(client::driver);
  }

  /** Runs until the user leaves; returns the exit code. */
  int run() throws IOException {
    try (Terminal terminal = TerminalBuilder.builder().system(true).nativeSignals(true).build()) {
      return run(terminal);
    }
  }

  int run(Terminal terminal) {
    try (TypeAhead typeAhead = new TypeAhead(terminal)) {
      LineReader reader =
          LineReaderBuilder.builder()
              .terminal(terminal)
              .appName("tapdb")
              .parser(new StatementParser(new Completeness(engine)))
              .completer(new NameCompleter(engine, new Names(client::driver)))
              .history(new DiscreetHistory())
              .variable(LineReader.HISTORY_FILE, history())
              .variable(LineReader.SECONDARY_PROMPT_PATTERN, "... ")
              .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
              .option(LineReader.Option.HISTORY_IGNORE_SPACE, true)
              .option(LineReader.Option.INSERT_TAB, false)
              .build();
      engine.askPasswordsWith(() -> askPassword(terminal));
      greet();
      while (true) {
        try {
          String line = reader.readLine(state.prompt(engine.database()));
          typeAhead.keep();
          runInterruptibly(terminal, line);
        } catch (UserInterruptException lineGivenUp) {
          // Ctrl-C at the prompt discards the line
        } catch (EndOfFileException left) {
          return 0;
        }
      }
    }
  }

  /**
   * Uses a line editor without history and completion. On a dumb terminal, that would leave the
   * echo on, and hide it by drawing the prompt again and again.
   */
  static String askPassword(Terminal terminal) {
    try {
      if (Terminals.isDumb(terminal)) {
        return Passwords.askUnseen(() -> Terminals.readLine(terminal.input()));
      }
      return LineReaderBuilder.builder()
          .terminal(terminal)
          .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
          .parser(new DefaultParser().quoteChars(new char[0]).escapeChars(new char[0]))
          .build()
          .readLine(Passwords.PROMPT, '\0');
    } catch (UserInterruptException | EndOfFileException | IOException givenUp) {
      throw new IllegalArgumentException("No password was entered.");
    }
  }

  /**
   * The home directory as other programs see it, which may differ from the JVM's {@code user.home}.
   */
  private static Path history() {
    String home = System.getenv("HOME");
    return Path.of(home == null ? System.getProperty("user.home") : home, HISTORY);
  }

  private void greet() {
    if (quiet) {
      return;
    }
    output.line("TapDB shell " + Version.TEXT + ", connected to " + client.driver().uri());
    output.line("Type help for what can be typed, exit to leave.");
    try {
      Document warnings =
          client.driver().database("admin").runCommand(new Document("getLog", "startupWarnings"));
      warningsIn(warnings.getList("log", String.class)).forEach(output::line);
    } catch (TapException | org.bson.json.JsonParseException unknown) {
      // a server without startup warnings has none to show
    }
    output.line("");
  }

  /** The server's own warnings; those of libraries, which have no number, are of no use here. */
  static List<String> warningsIn(List<String> log) {
    return log.stream()
        .map(Document::parse)
        .filter(line -> line.getInteger("id", 0) != 0)
        .map(line -> "warning: " + line.getString("msg") + remedyIn(line))
        .map(Printable::lines)
        .toList();
  }

  private static String remedyIn(Document line) {
    String remedy = line.get("attr", new Document()).getString("remedy");
    return remedy == null ? "" : "\n  " + remedy;
  }

  private void runInterruptibly(Terminal terminal, String line) {
    Thread runner = Thread.currentThread();
    SignalHandler before =
        terminal.handle(Signal.INT, signal -> Thread.ofVirtual().start(engine::interrupt));
    try {
      statements.run(line);
    } catch (PolyglotException failure) {
      report(failure);
    } catch (IllegalArgumentException refused) {
      output.line(output.palette().error(ScriptFailure.ofInput(refused).line()));
    } finally {
      terminal.handle(Signal.INT, before);
      clearInterrupt(runner);
    }
  }

  /** Clears an interrupt that was meant for the finished statement, not for the next one. */
  private static void clearInterrupt(Thread runner) {
    if (runner.isInterrupted()) {
      boolean unused = Thread.interrupted();
    }
  }

  private void report(PolyglotException failure) {
    if (failure.isInternalError()) {
      throw failure;
    }
    ScriptFailure told = ScriptFailure.of(failure);
    output.line(output.palette().error(told.line()));
    String next = NextStep.after(told);
    if (next != null) {
      output.line(next);
    }
  }
}
