// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.console;

import io.tapdb.shell.cli.Connection;
import io.tapdb.shell.cli.Terminals;
import io.tapdb.shell.print.JsonText;
import io.tapdb.shell.script.ResultPrinter;
import io.tapdb.shell.script.ScriptEngine;
import io.tapdb.shell.script.ScriptFailure;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import org.graalvm.polyglot.PolyglotException;
import org.graalvm.polyglot.Value;

/** Runs scripts without a dialogue. The first failure ends them and is printed as JSON. */
final class Batch {
  private final ScriptEngine engine;
  private final ResultPrinter printer;
  private final Statements statements;

  Batch(ScriptEngine engine, ResultPrinter printer) {
    this.engine = engine;
    this.printer = printer;
    this.statements = new Statements(engine, printer);
  }

  /** Runs the given scripts; returns the exit code. */
  int run(ShellCommand.Work work) {
    return guarded(
        () -> {
          for (Iterator<String> scripts = work.evals().iterator(); scripts.hasNext(); ) {
            Value value = statements.evaluate(scripts.next());
            if (!scripts.hasNext()) {
              printer.print(value);
            }
          }
          work.files().forEach(engine::load);
        });
  }

  /**
   * Runs statements from standard input, each of which may span several lines; returns the exit
   * code.
   */
  int runLines(InputStream in) throws IOException {
    Completeness completeness = new Completeness(engine);
    StringBuilder pending = new StringBuilder();
    for (String line = Terminals.readLine(in); line != null; line = Terminals.readLine(in)) {
      pending.append(line).append('\n');
      String text = pending.toString();
      if (completeness.isComplete(text)) {
        pending.setLength(0);
        if (guarded(() -> statements.run(text)) != 0) {
          return Connection.FAILED;
        }
      }
    }
    return guarded(() -> statements.run(pending.toString()));
  }

  private static int guarded(Runnable work) {
    try {
      work.run();
      return 0;
    } catch (PolyglotException failure) {
      if (failure.isInternalError()) {
        throw failure;
      }
      System.err.println(JsonText.relaxed(ScriptFailure.of(failure).document()));
      return Connection.FAILED;
    } catch (IllegalArgumentException unreadable) {
      System.err.println(JsonText.relaxed(ScriptFailure.ofInput(unreadable).document()));
      return Connection.FAILED;
    }
  }
}
