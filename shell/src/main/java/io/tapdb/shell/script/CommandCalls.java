// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapUri;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.graalvm.polyglot.Value;

/** Raw commands, and the connections of the shell. */
final class CommandCalls {
  private final ScriptArguments crossing;
  private final ShellClient main;

  /**
   * The functions for one shell.
   *
   * @param main the connection that the shell was started with
   */
  CommandCalls(ScriptArguments crossing, ShellClient main) {
    this.crossing = crossing;
    this.main = main;
  }

  void addTo(HostFunctions table) {
    table.add("runCommand", this::runCommand);
    table.add("mainClient", arguments -> main);
    table.add("mainDatabase", arguments -> main.uri().database());
    table.add("connect", CommandCalls::connect);
    table.add("disconnect", CommandCalls::disconnect);
    table.add("logIn", CommandCalls::logIn);
    table.add("uri", arguments -> ScriptArguments.client(arguments[0]).uri().toString());
    table.add("databaseOfUri", arguments -> ScriptArguments.client(arguments[0]).uri().database());
    table.add(
        "settings",
        arguments -> crossing.toScript(ScriptArguments.client(arguments[0]).settings()));
    table.add("changeSettings", this::changeSettings);
    table.add(
        "commandConcern",
        arguments -> crossing.toScript(ScriptArguments.client(arguments[0]).commandConcern()));
  }

  private Object runCommand(Value[] arguments) {
    BsonDocument command = crossing.document(arguments[2], "The command");
    BsonValue preference = crossing.options(arguments[3]).get("readPreference");
    if (preference != null) {
      command.put("$readPreference", OptionReader.readPreference(preference).toDocument());
    }
    return crossing.toScript(
        ScriptArguments.client(arguments[0]).run(arguments[1].asString(), command));
  }

  private static Object connect(Value[] arguments) {
    TapUri uri = uriOf(arguments[0].asString());
    String user = text(arguments[1]);
    return new ShellClient(
        TapClient.connect(user == null ? uri : uri.withCredentials(user, text(arguments[2]))));
  }

  /** Reads an address as mongosh does: a URI, one without its scheme, or the name of a database. */
  static TapUri uriOf(String address) {
    if (address.contains("://")) {
      return TapUri.parse(address);
    }
    boolean isDatabase = address.matches("[\\w-]+");
    return TapUri.parse("tapdb://" + (isDatabase ? "127.0.0.1/" : "") + address);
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

  private Object changeSettings(Value[] arguments) {
    ScriptArguments.client(arguments[0]).change(crossing.options(arguments[1]));
    return null;
  }
}
