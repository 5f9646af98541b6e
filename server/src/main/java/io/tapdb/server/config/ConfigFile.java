// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import io.tapdb.server.port.ListenAddresses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A configuration file in mongod's format, with its keys mapped to command-line options; mongod's
 * own options are read as such keys too. Unknown keys are refused, so that nobody relies on a
 * setting that has no effect.
 *
 * @param options option names as on the command line, parameters as {@code setParameter.name}
 * @param withoutEffect keys and options of mongod that mean nothing to TapDB, and whose absence
 *     does no harm
 * @param parameterLines the line of each parameter below {@code setParameter}, by its name
 */
public record ConfigFile(
    Map<String, String> options, List<String> withoutEffect, Map<String, Integer> parameterLines) {
  /** No file. */
  public static final ConfigFile NONE = new ConfigFile(Map.of(), List.of(), Map.of());

  private static final String BYTE_ORDER_MARK = "\ufeff";

  /**
   * Reads a file.
   *
   * @throws IOException if the file cannot be read, is malformed, or has an unknown key or a value
   *     that its key does not take; the message names the line
   */
  public static ConfigFile read(Path path) throws IOException {
    // a comment in another encoding does no harm
    String text = new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
    if (text.startsWith(BYTE_ORDER_MARK)) {
      text = text.substring(BYTE_ORDER_MARK.length());
    }
    ConfigSettings settings =
        PlainSettings.isPlain(text)
            ? PlainSettings.read(path, text)
            : YamlSettings.read(path, text);
    return of(settings);
  }

  static ConfigFile of(ConfigSettings settings) throws IOException {
    ConfigFile file =
        new ConfigFile(new LinkedHashMap<>(), new ArrayList<>(), new LinkedHashMap<>());
    for (String key : settings.values().keySet()) {
      file.add(settings, key);
    }
    return file;
  }

  /** These settings, with others that take precedence. */
  public ConfigFile under(ConfigFile other) {
    ConfigFile both =
        new ConfigFile(
            new LinkedHashMap<>(options),
            new ArrayList<>(withoutEffect),
            new LinkedHashMap<>(parameterLines));
    both.options.putAll(other.options);
    both.withoutEffect.addAll(other.withoutEffect);
    both.parameterLines
        .keySet()
        .removeIf(name -> other.options.containsKey(ConfigKeys.PARAMETER + name));
    return both;
  }

  /** The line of the parameter that an error message names, if the file sets one. */
  public Optional<Integer> lineOfParameterIn(String message) {
    return Stream.of(message.split("[^\\w.]+"))
        .map(parameterLines::get)
        .filter(Objects::nonNull)
        .findFirst();
  }

  private void add(ConfigSettings settings, String key) throws IOException {
    String value = settings.values().get(key);
    String option = ConfigKeys.option(key).orElse(null);
    ValueKind kind = ConfigKeys.kind(key);
    if (!kind.takes(value)) {
      throw settings.refused("sets " + key + " to '" + value + "'", key, "; it takes " + kind);
    }
    if (key.equals(ConfigKeys.ENGINE) && value.equals("wiredTiger")) {
      options.put(option, ServerOptions.ROCKSDB);
      withoutEffect.add(settings.written(key));
    } else if (IgnoredKeys.kind(key).isPresent()) {
      ignore(settings, key, value);
    } else if (key.equals(ConfigKeys.ALL_ADDRESSES)) {
      addAllAddresses(settings, value);
    } else if (key.startsWith(ConfigKeys.PARAMETER)) {
      options.put(key, value);
      parameterLines.put(key.substring(ConfigKeys.PARAMETER.length()), settings.lines().get(key));
    } else if (option != null) {
      options.put(option, value);
    } else if (ConfigKeys.fixed(key).isPresent()) {
      String only = ConfigKeys.fixed(key).get();
      if (!value.equals(only)) {
        throw settings.refused(
            "sets " + key + " to " + value, key, "; TapDB only supports " + only);
      }
    } else {
      throw unknown(settings, key);
    }
  }

  private void ignore(ConfigSettings settings, String key, String value) throws IOException {
    if (IgnoredKeys.asksForEncryption(key, value)) {
      throw settings.refused(
          "asks for encryption in " + key, key, "; encrypt the file system instead");
    }
    if (!IgnoredKeys.isMet(key, value)) {
      withoutEffect.add(settings.written(key));
    }
  }

  private void addAllAddresses(ConfigSettings settings, String value) throws IOException {
    if (Boolean.parseBoolean(value)) {
      String all = ConfigKeys.ALL_ADDRESSES;
      if (settings.values().containsKey(ConfigKeys.BIND_IP)) {
        throw settings.refused("has both " + ConfigKeys.BIND_IP + " and " + all, all, "");
      }
      options.put(ConfigKeys.option(ConfigKeys.BIND_IP).orElseThrow(), ListenAddresses.ALL);
    }
  }

  private static IOException unknown(ConfigSettings settings, String key) {
    if (key.startsWith("net.ssl.")) {
      return settings.refused("sets " + key, key, "; TapDB takes the newer keys below net.tls");
    }
    if (ConfigKeys.isMissing(key) && ConfigKeys.similar(key).isEmpty()) {
      return settings.refused("sets " + key, key, ", which TapDB does not support yet");
    }
    return settings.refused(
        "has the unknown key " + key,
        key,
        ConfigKeys.similar(key)
            .or(() -> ConfigKeys.misplaced(key))
            .map(similar -> "; did you mean " + similar + "?")
            .orElse("; the keys are listed in docs/reference/configuration.md"));
  }
}
