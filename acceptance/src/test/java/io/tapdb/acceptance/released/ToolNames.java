// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The commands of the launcher, and their options. */
final class ToolNames {
  private static final Pattern LISTED = Pattern.compile("(?m)^  ([a-z]+|--[a-z]+)  ");

  private ToolNames() {}

  static Set<String> today() throws IOException, ReflectiveOperationException {
    Set<String> today = new TreeSet<>();
    Process help =
        new ProcessBuilder(Released.ROOT.resolve("tapdb").toString(), "--help")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String text = new String(help.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    LISTED.matcher(text).results().forEach(each -> today.add("tapdb " + each.group(1)));
    add(CommandSpec.forAnnotatedObject(io.tapdb.shell.Main.class), "tapdb", today);
    add(CommandSpec.forAnnotatedObject(io.tapdb.sim.Main.class), "tapdb sim", today);
    add(start(), "tapdb start", today);
    add(io.tapdb.tools.Main.commandLine().getCommandSpec(), "tapdb", today);
    return today;
  }

  /** The command as a node builds it; used only to read its options, not to run. */
  private static CommandSpec start() throws ReflectiveOperationException {
    Method build =
        io.tapdb.server.Main.class.getDeclaredMethod(
            "commandLine", Class.forName("io.tapdb.server.ShutdownHook"));
    build.setAccessible(true);
    return ((CommandLine) build.invoke(null, (Object) null)).getCommandSpec();
  }

  private static void add(CommandSpec command, String name, Set<String> today) {
    command
        .options()
        .forEach(
            option -> {
              String value = option.arity().max() == 0 ? "" : " VALUE";
              for (String each : option.names()) {
                today.add(name + " " + each + value);
              }
            });
    if (!command.positionalParameters().isEmpty()) {
      today.add(name + " ARGUMENT");
    }
    command
        .subcommands()
        .forEach((each, line) -> add(line.getCommandSpec(), name + " " + each, today));
  }
}
