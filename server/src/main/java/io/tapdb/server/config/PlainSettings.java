// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the format that mongod had before YAML: a line {@code option = value} for each option. */
final class PlainSettings {
  private static final Pattern LINE = Pattern.compile("([A-Za-z_][\\w.]*)\\s*=\\s*(.*)");
  private static final Set<String> YES = Set.of("true", "yes", "on", "1", "");
  private static final Set<String> NO = Set.of("false", "no", "off", "0");

  /** Options whose names are not those of TapDB's command line. */
  private static final Map<String, String> KEYS =
      Map.ofEntries(
          Map.entry("dbpath", "storage.dbPath"),
          Map.entry("storageEngine", "storage.engine"),
          Map.entry("directoryperdb", "storage.directoryPerDB"),
          Map.entry("journal", "storage.journal.enabled"),
          Map.entry("nojournal", "storage.journal.enabled"),
          Map.entry("noauth", "security.authorization"),
          Map.entry("smallfiles", "storage.mmapv1.smallFiles"),
          Map.entry("noprealloc", "storage.mmapv1.preallocDataFiles"),
          Map.entry("nssize", "storage.mmapv1.nsSize"),
          Map.entry("port", "net.port"),
          Map.entry("bind_ip", "net.bindIp"),
          Map.entry("bind_ip_all", "net.bindIpAll"),
          Map.entry("maxConns", "net.maxIncomingConnections"),
          Map.entry("ipv6", "net.ipv6"),
          Map.entry("nohttpinterface", "net.http.enabled"),
          Map.entry("rest", "net.http.RESTInterfaceEnabled"),
          Map.entry("replSet", "replication.replSetName"),
          Map.entry("oplogSize", "replication.oplogSizeMB"),
          Map.entry("logpath", "systemLog.path"),
          Map.entry("logappend", "systemLog.logAppend"),
          Map.entry("logRotate", "systemLog.logRotate"),
          Map.entry("quiet", "systemLog.quiet"),
          Map.entry("slowms", "operationProfiling.slowOpThresholdMs"),
          Map.entry("memoryMB", "processManagement.memoryMB"),
          Map.entry("fork", "processManagement.fork"),
          Map.entry("pidfilepath", "processManagement.pidFilePath"));

  private PlainSettings() {}

  /** Whether the first line with content has this format. */
  static boolean isPlain(String text) {
    return text.lines()
        .map(PlainSettings::content)
        .filter(line -> !line.isEmpty())
        .findFirst()
        .filter(line -> LINE.matcher(line).matches())
        .isPresent();
  }

  /** A line without its comment. */
  private static String content(String line) {
    int comment = line.indexOf('#');
    return (comment < 0 ? line : line.substring(0, comment)).strip();
  }

  static ConfigSettings read(Path path, String text) throws IOException {
    ConfigSettings settings =
        new ConfigSettings(path, new LinkedHashMap<>(), new LinkedHashMap<>());
    List<String> lines = text.lines().map(PlainSettings::content).toList();
    for (int i = 0; i < lines.size(); i++) {
      Matcher line = LINE.matcher(lines.get(i));
      if (line.matches()) {
        add(settings, line.group(1), line.group(2).replaceAll("^\"(.*)\"$", "$1"), i + 1);
      } else if (!lines.get(i).isEmpty()) {
        throw new IOException(
            "the configuration file " + path + " has no option = value in line " + (i + 1));
      }
    }
    return settings;
  }

  /** Versions before 0.7.0 read the other spellings of "true" as "access control is on". */
  private static boolean isOpen(ConfigSettings settings, String key, String value, int line)
      throws IOException {
    boolean isOpen = isOn(settings, key, value);
    if (isOpen && !value.equals("true")) {
      throw new IOException(
          "noauth in line "
              + line
              + " turns access control off; write noauth = true if that is meant");
    }
    return isOpen;
  }

  private static void add(ConfigSettings settings, String option, String value, int line)
      throws IOException {
    String key = key(option, value);
    settings.lines().put(key, line);
    settings.put(
        key,
        switch (option) {
          case "auth" -> isOn(settings, key, value) ? "enabled" : "disabled";
          case "noauth" -> isOpen(settings, key, value, line) ? "disabled" : "enabled";
          case "nojournal" -> String.valueOf(!isOn(settings, key, value));
          case "setParameter" -> value.substring(value.indexOf('=') + 1);
          default ->
              ConfigKeys.kind(key) == ValueKind.FLAG
                  ? String.valueOf(isOn(settings, key, value))
                  : value;
        });
  }

  private static String key(String option, String value) {
    if (option.equals("setParameter")) {
      return ConfigKeys.PARAMETER + value.substring(0, Math.max(0, value.indexOf('=')));
    }
    return SecuritySetting.byOptionName(option)
        .map(SecuritySetting::key)
        .orElse(KEYS.getOrDefault(option, option));
  }

  /** In this format mongod takes more truth values than in YAML. */
  private static boolean isOn(ConfigSettings settings, String key, String value)
      throws IOException {
    String word = value.toLowerCase(Locale.ROOT);
    if (!YES.contains(word) && !NO.contains(word)) {
      throw settings.refused(
          "has '" + value + "' for " + key, key, "; it takes true or false, yes or no, on or off");
    }
    return YES.contains(word);
  }
}
