// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.shell.cli.Passwords;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.bson.BsonValue;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.PolyglotException;
import org.graalvm.polyglot.Source;
import org.graalvm.polyglot.Value;

/**
 * A JavaScript engine with the shell's functions, connected to a server.
 *
 * <p>Not thread-safe, except for {@link #interrupt}.
 */
public final class ScriptEngine implements AutoCloseable {
  private static final String LANGUAGE = "js";
  private static final String MODULE = "application/javascript+module";
  private static final String SHELL = "(shell)";
  private static final List<String> FILES =
      List.of(
          "errors",
          "missing",
          "cursor",
          "watch",
          "explain",
          "collection",
          "database",
          "mongo",
          "users",
          "session",
          "help",
          "shell",
          "replication",
          "report",
          "clusters",
          "jobs");
  private static final String MAKERS =
      """
      ({
        object: () => ({}),
        array: () => [],
        define: (object, key, value) => {
          const settings = { value, writable: true, enumerable: true, configurable: true };
          Object.defineProperty(object, key, settings);
        },
        nothing: undefined,
      })\
      """;

  private final Context context;
  private final HostFunctions host = new HostFunctions();
  private final ShellOutput output;
  private Supplier<String> passwords = Passwords::ask;
  private List<String> commandLine = List.of();
  private boolean interactive;
  private int loadsByScripts;
  private Value tap;
  private JsReader reader;

  /**
   * An engine without the shell's functions. Creating it takes a while, so the connection can be
   * opened concurrently.
   */
  public ScriptEngine(ShellOutput output) {
    this.output = output;
    this.context =
        Context.newBuilder(LANGUAGE)
            .option("engine.WarnInterpreterOnly", "false")
            .option("js.print", "false")
            .option("js.load", "false")
            .option("js.console", "false")
            .option("js.graal-builtin", "false")
            .allowExperimentalOptions(true)
            .build();
  }

  /** Defines the shell's functions, using this connection. */
  public void start(ShellClient client) {
    tap = eval("({})", "start");
    tap.putMember("host", host.asObject());
    // the types come first: converting values needs them
    define("lazy");
    define("types");
    addCalls(eval(MAKERS, "makers"), client);
    FILES.forEach(this::define);
  }

  private void define(String name) {
    definition(name).executeVoid(tap, context.getBindings(LANGUAGE));
  }

  /** The function that is the text of a resource. */
  private Value definition(String name) {
    return context.eval(source(resource(name + ".js"), name + ".js"));
  }

  private void addCalls(Value makers, ShellClient client) {
    JsWriter writer = new JsWriter(makers, tap);
    reader = new JsReader(tap, writer);
    ScriptArguments crossing = new ScriptArguments(reader, writer);
    host.throwWith(
        failure -> tap.invokeMember("raise", crossing.toScript(Failures.describe(failure))));
    ValueCalls.addTo(host, crossing);
    ReadCalls.addTo(host, crossing);
    WatchCalls.addTo(host, crossing);
    WriteCalls.addTo(host, crossing);
    BulkCalls.addTo(host, crossing);
    SessionCalls.addTo(host, crossing);
    ReportCalls.addTo(host, crossing);
    new CommandCalls(crossing, client).addTo(host);
    ConsoleCalls.addTo(host, reader, output, this::loadForScript);
    host.add("askPassword", arguments -> passwords.get());
    host.add("isInteractive", arguments -> interactive);
    long started = System.nanoTime();
    host.add("uptimeMillis", arguments -> (System.nanoTime() - started) / 1e6);
    host.add("source", arguments -> part(arguments[0].asString(), crossing));
    host.add(
        "compile",
        arguments -> context.eval(source(arguments[0].asString(), arguments[1].asString())));
  }

  /** The definition of a part that is loaded on demand, like the host's functions for it. */
  private Value part(String name, ScriptArguments crossing) {
    switch (name) {
      case "node/buffer" -> BufferCalls.addTo(host, crossing);
      case "node/crypto" -> CryptoCalls.addTo(host, crossing);
      case "node/fs" -> FileCalls.addTo(host, crossing);
      case "node/process" -> SystemCalls.addTo(host, crossing, output, commandLine);
      default -> {
        // the others need only what every shell has
      }
    }
    return definition(name);
  }

  /** Sets what {@code process.argv} and {@code isInteractive()} tell scripts. */
  public void startedWith(List<String> words, boolean asDialogue) {
    commandLine = List.copyOf(words);
    interactive = asDialogue;
  }

  /** Sets how {@code passwordPrompt()} asks. */
  public void askPasswordsWith(Supplier<String> prompt) {
    passwords = prompt;
  }

  private static String resource(String name) {
    try (InputStream in = ScriptEngine.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Runs a script and returns the value of its last expression.
   *
   * @param name its name in error messages
   * @throws PolyglotException if the script throws
   */
  public Value eval(String script, String name) {
    if (AwaitingScript.mayAwait(script) && !isValid(module("() => {" + script + "\n}", name))) {
      AwaitingScript awaiting = awaiting(script);
      if (awaiting.isValid()) {
        return awaited(context.eval(source(awaiting.asFunction(), name)));
      }
      if (!isValid(source(script, name))) {
        // a module may await, so its error is the other one
        context.parse(module(script, name));
      }
    }
    return context.eval(source(script, name));
  }

  /** Makes the variables of a script with {@code await} global, and returns its value. */
  private Value awaited(Value promise) {
    Value outcome = settled(promise);
    if (outcome.isNull()) {
      return outcome;
    }
    Value names = outcome.getMember("names");
    for (String each : names.getMemberKeys()) {
      Value value = names.getMember(each);
      if (!JsReader.isUndefined(value)) {
        String assignment =
            "(value) => { try { " + each + " = value } catch (constant) { return } }";
        context.eval(LANGUAGE, assignment).executeVoid(value);
      }
    }
    return outcome.getMember("value");
  }

  /** The result of a promise; timers run until it has one. */
  Value settled(Value promise) {
    // no promise is settled while a script is running
    return Promises.settled(
        promise,
        () ->
            loadsByScripts == 0
                && tap.hasMember("fireTimer")
                && tap.invokeMember("fireTimer").asBoolean());
  }

  private AwaitingScript awaiting(String script) {
    return new AwaitingScript(script, text -> isValid(source(text, SHELL)));
  }

  private boolean isValid(Source source) {
    try {
      context.parse(source);
      return true;
    } catch (PolyglotException invalid) {
      return false;
    }
  }

  private static Source source(String script, String name) {
    return Source.newBuilder(LANGUAGE, script, name).buildLiteral();
  }

  private static Source module(String script, String name) {
    return Source.newBuilder(LANGUAGE, script, name).mimeType(MODULE).buildLiteral();
  }

  /** Runs a file, and waits if its last value is a promise; its definitions remain. */
  public void load(Path file) {
    String script =
        GlobalDeclarations.asVariables(read(file), text -> isValid(source(text, SHELL)));
    Path whole = file.toAbsolutePath().normalize();
    Value globals = context.getBindings(LANGUAGE);
    Value outerFile = globals.getMember("__filename");
    Value outerDirectory = globals.getMember("__dirname");
    globals.putMember("__filename", whole.toString());
    globals.putMember("__dirname", whole.getParent().toString());
    try {
      Value last = eval(script, file.getFileName().toString());
      if (kind(last).equals("promise")) {
        settled(last);
      }
    } finally {
      // those of the outermost file stay, for functions that it has defined
      if (outerFile != null) {
        globals.putMember("__filename", outerFile);
        globals.putMember("__dirname", outerDirectory);
      }
    }
  }

  private void loadForScript(Path file) {
    loadsByScripts++;
    try {
      load(file);
    } finally {
      loadsByScripts--;
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (NoSuchFileException missing) {
      throw new IllegalArgumentException("There is no file " + file);
    } catch (IOException e) {
      throw new IllegalArgumentException("The file " + file + " cannot be read: " + e.getMessage());
    }
  }

  /**
   * Parses a script without running it.
   *
   * @throws PolyglotException if it is invalid
   */
  public void parse(String script) {
    if (!AwaitingScript.mayAwait(script)) {
      context.parse(source(script, SHELL));
    } else if (!isValid(source(script, SHELL)) && !awaiting(script).isValid()) {
      // unlike a whole function, its beginning is incomplete where the script is
      context.parse(source(AwaitingScript.HEAD + script, SHELL));
    }
  }

  /** Interrupts the running script, from another thread; the engine remains usable. */
  public void interrupt() {
    try {
      context.interrupt(Duration.ofSeconds(5));
    } catch (TimeoutException e) {
      output.line("The script cannot be interrupted and continues.");
    }
  }

  /** The text of a value of the kind "shown". */
  String text(Value shown) {
    return reader.text(shown);
  }

  /** The fields of such a value; undefined if it is only text. */
  Value fields(Value shown) {
    return tap.invokeMember("fieldsOf", shown);
  }

  /** The kind of a value, for kinds that are displayed in a special way. */
  public String kind(Value value) {
    return value.isNull()
            || !value.hasMembers()
            || reader.isFunction(value)
            || value.hasArrayElements()
        ? "value"
        : reader.kind(value);
  }

  /** The value for display. */
  public BsonValue forDisplay(Value value) {
    return reader.readForDisplay(value);
  }

  /** The value for output as JSON. */
  BsonValue forJson(Value value) {
    return reader.readForJson(value);
  }

  /** The completions for the input; see {@code help.js}. */
  public List<String> names(String what) {
    Value names = tap.invokeMember("namesOf", what);
    List<String> all = new ArrayList<>();
    for (long i = 0; i < names.getArraySize(); i++) {
      all.add(names.getArrayElement(i).asString());
    }
    return all;
  }

  /** Number of documents per page. */
  public int displayBatchSize() {
    return tap.invokeMember("displayBatchSize").asInt();
  }

  /** The database that {@code db} refers to now. */
  public String database() {
    return context.eval(LANGUAGE, "db.getName()").asString();
  }

  @Override
  public void close() {
    context.close(true);
  }
}
