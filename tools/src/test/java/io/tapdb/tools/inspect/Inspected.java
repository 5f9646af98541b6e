// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import io.tapdb.tools.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/** What one call of {@code tapdb inspect} printed, and its exit code. */
record Inspected(int exitCode, String out, String err) {
  static Inspected run(Path directory, String... options) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line = Main.commandLine();
    line.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    List<String> arguments = new ArrayList<>(List.of("inspect", directory.toString()));
    arguments.addAll(List.of(options));
    int exitCode = line.execute(arguments.toArray(String[]::new));
    return new Inspected(exitCode, out.toString(), err.toString());
  }
}
