// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import java.util.function.Function;
import org.graalvm.polyglot.Value;

/** Raw commands, and the connections of the shell. */
final class CommandCalls {
  private final ScriptArguments crossing;
  private final ShellClient main;
  private final Function<String, ShellClient> connector;

  /**
   * The functions for one shell.
   *
   * @param main the connection that the shell was started with
   * @param connector opens further ones
   */
  CommandCalls(
      ScriptArguments crossing, ShellClient main, Function<String, ShellClient> connector) {
    this.crossing = crossing;
    this.main = main;
    this.connector = connector;
  }

  void addTo(HostFunctions table) {
    table.add("runCommand", this::runCommand);
    table.add("mainClient", arguments -> main);
    table.add("mainDatabase", arguments -> main.uri().database());
    table.add("connect", arguments -> connector.apply(arguments[0].asString()));
    table.add("disconnect", CommandCalls::disconnect);
    table.add("logIn", CommandCalls::logIn);
    table.add("uri", arguments -> ScriptArguments.client(arguments[0]).uri().toString());
    table.add("databaseOfUri", arguments -> ScriptArguments.client(arguments[0]).uri().database());
    table.add("readPreference", arguments -> ScriptArguments.client(arguments[0]).readPreference());
    table.add("setReadPreference", CommandCalls::setReadPreference);
  }

  private Object runCommand(Value[] arguments) {
    return crossing.toScript(
        ScriptArguments.client(arguments[0])
            .run(arguments[1].asString(), crossing.document(arguments[2], "The command")));
  }

  private static Object logIn(Value[] arguments) {
    ScriptArguments.client(arguments[0])
        .logIn(text(arguments[1]), text(arguments[2]), text(arguments[3]), text(arguments[4]));
    return null;
  }

  private static String text(Value value) {
    return value.isNull() ? null : value.isString() ? value.asString() : value.toString();
  }

  private static Object disconnect(Value[] arguments) {
    ScriptArguments.client(arguments[0]).close();
    return null;
  }

  private static Object setReadPreference(Value[] arguments) {
    ScriptArguments.client(arguments[0]).readPreference(arguments[1].asString());
    return null;
  }
}
