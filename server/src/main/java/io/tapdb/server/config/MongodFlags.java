// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Lets {@code tapdb start} take those {@link MongodOptions} that it does not define itself. */
public final class MongodFlags {
  private static final int MAX_VERBOSITY = 5;

  /** Those that the help shows, each with the name of its value and its description. */
  private static final Map<String, List<String>> SHOWN =
      Map.of(
          "javascript",
          List.of(
              "BOOL", "lets requests run JavaScript, as in $$where and mapReduce (default: off)"),
          "networkMessageCompressors",
          List.of(
              "NAME,...",
              "compressors for clients and other nodes, or disabled (default: zstd,snappy,zlib)"),
          "wiredTigerCollectionBlockCompressor",
          List.of("NAME", "compressor for the data files: lz4, zstd or none (default: lz4)"),
          "profile",
          List.of("LEVEL", "profiles slow (1) or all (2) operations on users' databases"),
          "slowms",
          List.of("MS", "duration from which operations are slow (default: 100)"),
          "slowOpSampleRate",
          List.of("FRACTION", "how many of the slow operations are logged and profiled"),
          "profileFilter",
          List.of("QUERY", "selects the operations to log and profile instead"));

  private MongodFlags() {}

  /** Adds the options. */
  public static void addTo(CommandSpec command) {
    for (String name : MongodOptions.names()) {
      if (command.findOption("--" + name) == null) {
        command.addOption(option("--" + name, name));
      }
    }
    for (int level = 1; level <= MAX_VERBOSITY; level++) {
      command.addOption(option("-" + "v".repeat(level), "v".repeat(level)));
    }
  }

  private static OptionSpec option(String typed, String name) {
    OptionSpec.Builder option =
        OptionSpec.builder(typed).type(String.class).userObject(new Name(name));
    if (MongodOptions.isFlag(name) || name.matches("v+")) {
      option.arity("0..1").fallbackValue("true");
    }
    List<String> help = SHOWN.get(name);
    return (help == null
            ? option.hidden(true)
            : option.paramLabel(help.getFirst()).description(help.getLast()))
        .build();
  }

  /** Marks an option of this class, and names it as {@link MongodOptions} does. */
  private record Name(String text) {}

  /**
   * The settings that a command line has in these options, and in the two of TapDB's own whose
   * values may be mongod's.
   *
   * @param engine the value of {@code --storageEngine}, or null
   * @param parameters those of {@code --setParameter}
   * @throws ParameterException for an option that TapDB cannot follow and must not ignore
   */
  public static ConfigFile read(CommandLine line, String engine, Map<String, String> parameters) {
    ConfigSettings settings = ConfigSettings.ofCommandLine();
    try {
      for (OptionSpec each : line.getParseResult().matchedOptions()) {
        if (each.userObject() instanceof Name name) {
          add(settings, each.longestName(), name.text(), each.getValue());
        }
      }
      if (engine != null) {
        add(settings, "--storageEngine", "storageEngine", engine);
      }
      for (Map.Entry<String, String> each : parameters.entrySet()) {
        String assignment = each.getKey() + "=" + each.getValue();
        add(settings, "--setParameter " + each.getKey(), "setParameter", assignment);
      }
      return ConfigFile.of(settings);
    } catch (IOException refused) {
      throw new ParameterException(line, refused.getMessage(), refused);
    }
  }

  private static void add(ConfigSettings settings, String typed, String option, String value)
      throws IOException {
    settings.options().put(MongodOptions.key(option, value), typed);
    MongodOptions.add(settings, option, value);
  }
}
