// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import com.sun.management.OperatingSystemMXBean;
import io.tapdb.shell.cli.Terminals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonString;

/** What scripts can learn about their process and machine, and their standard streams. */
final class SystemCalls {
  private static final int STANDARD_OUTPUT = 1;
  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  private SystemCalls() {}

  /**
   * Adds the functions.
   *
   * @param commandLine the words of {@code process.argv}
   */
  static void addTo(
      HostFunctions table, ScriptArguments crossing, ShellOutput output, List<String> commandLine) {
    table.add("processFacts", arguments -> crossing.toScript(process(commandLine)));
    table.add("systemFacts", arguments -> crossing.toScript(system()));
    table.add("hostName", arguments -> hostName());
    table.add(
        "write",
        arguments -> {
          write(arguments[0].asInt(), arguments[1].asString(), output);
          return null;
        });
  }

  private static void write(int descriptor, String text, ShellOutput output) {
    if (descriptor == STANDARD_OUTPUT) {
      output.raw(text);
    } else {
      System.err.writeBytes(text.getBytes(StandardCharsets.UTF_8));
      System.err.flush();
    }
  }

  private static BsonDocument process(List<String> commandLine) {
    BsonDocument variables = new BsonDocument();
    System.getenv().forEach((name, value) -> variables.put(name, new BsonString(value)));
    // the launcher hands over arguments with passwords in these
    variables.keySet().removeIf(name -> name.startsWith("TAPDB_ARGUMENT_"));
    String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
    String processor =
        switch (System.getProperty("os.arch")) {
          case "amd64", "x86_64" -> "x64";
          case "aarch64" -> "arm64";
          default -> System.getProperty("os.arch");
        };
    return new BsonDocument("env", variables)
        .append("argv", new BsonArray(commandLine.stream().map(BsonString::new).toList()))
        .append("pid", new BsonInt32((int) ProcessHandle.current().pid()))
        .append("platform", new BsonString(system.startsWith("mac") ? "darwin" : system))
        .append("arch", new BsonString(processor))
        .append("directory", property("user.dir"))
        .append("outputIsTerminal", BsonBoolean.valueOf(Terminals.isOutput()));
  }

  private static BsonDocument system() {
    OperatingSystemMXBean machine =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    return new BsonDocument("release", property("os.version"))
        .append("user", property("user.name"))
        .append("home", property("user.home"))
        .append("processors", new BsonInt32(machine.getAvailableProcessors()))
        .append("memory", new BsonDouble((double) machine.getTotalMemorySize()))
        .append("freeMemory", new BsonDouble((double) machine.getFreeMemorySize()));
  }

  private static BsonString property(String name) {
    return new BsonString(System.getProperty(name));
  }

  /** Asks the kernel where that is possible, because Java would look the name up. */
  private static String hostName() {
    try {
      return Files.exists(HOST_NAME)
          ? Files.readString(HOST_NAME).strip()
          : InetAddress.getLocalHost().getHostName();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
