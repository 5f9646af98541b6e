// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import io.tapdb.proto.spelling.Spelling;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The keys of mongod's configuration file, and what TapDB makes of them. */
final class ConfigKeys {
  static final String PARAMETER = "setParameter.";
  static final String PROVIDERS = PARAMETER + "oidcIdentityProviders";
  static final String ENGINE = "storage.engine";
  private static final String AUDIT_FILTER = "auditLog.filter";
  private static final String PROFILE_FILTER = "operationProfiling.filter";
  private static final String PROFILING_MODE = "operationProfiling.mode";
  private static final String MAX_CONNECTIONS = "net.maxIncomingConnections";
  private static final String JAVASCRIPT = "security.javascriptEnabled";
  static final String LOG_ROTATE = "systemLog.logRotate";
  static final String MEMBERS = "replication.members";
  static final String BIND_IP = "net.bindIp";
  static final String ALL_ADDRESSES = "net.bindIpAll";

  /** Keys that are options of the command line, or parameters. */
  private static final Map<String, String> OPTIONS =
      Map.ofEntries(
          Map.entry("storage.dbPath", "dbpath"),
          Map.entry(ENGINE, "storageEngine"),
          Map.entry("storage.rocksdb.cacheSizeMB", "cacheSizeMB"),
          Map.entry("storage.memory.sizeMB", "cacheSizeMB"),
          Map.entry(
              "storage.wiredTiger.collectionConfig.blockCompressor", PARAMETER + "blockCompressor"),
          Map.entry("storage.syncPeriodSecs", PARAMETER + "syncdelay"),
          Map.entry("processManagement.memoryMB", "memoryMB"),
          Map.entry("net.port", "port"),
          Map.entry(MAX_CONNECTIONS, PARAMETER + "maxIncomingConnections"),
          Map.entry(BIND_IP, "bind_ip"),
          Map.entry("net.compression.compressors", PARAMETER + "networkMessageCompressors"),
          Map.entry("replication.replSetName", "replSet"),
          Map.entry(MEMBERS, "members"),
          Map.entry("replication.horizons", "horizons"),
          Map.entry("replication.oplogSizeMB", "oplogSize"),
          Map.entry("storage.oplogMinRetentionHours", "oplogMinRetentionHours"),
          Map.entry(
              "replication.enableMajorityReadConcern", PARAMETER + "enableMajorityReadConcern"),
          Map.entry("operationProfiling.slowOpThresholdMs", PARAMETER + "slowOpThresholdMs"),
          Map.entry("operationProfiling.slowOpSampleRate", PARAMETER + "slowOpSampleRate"),
          Map.entry(PROFILING_MODE, PARAMETER + "profilingMode"),
          Map.entry(PROFILE_FILTER, PARAMETER + "profileFilter"),
          Map.entry("systemLog.path", "logpath"),
          Map.entry(LOG_ROTATE, "logRotate"),
          Map.entry("systemLog.verbosity", PARAMETER + "logLevel"),
          Map.entry("auditLog.destination", "auditDestination"),
          Map.entry("auditLog.path", "auditPath"),
          Map.entry("auditLog.format", "auditFormat"),
          Map.entry(AUDIT_FILTER, "auditFilter"),
          Map.entry("security.redactClientLogData", PARAMETER + "redactClientLogData"),
          Map.entry(JAVASCRIPT, PARAMETER + "javascriptEnabled"),
          Map.entry("http.port", "httpPort"),
          Map.entry("metrics.port", "metricsPort"));

  /** Keys whose behaviour is fixed in TapDB, with the only value that is accepted. */
  private static final Map<String, String> FIXED =
      Map.ofEntries(
          Map.entry("systemLog.destination", "file"),
          Map.entry("storage.journal.enabled", "true"),
          Map.entry("net.ssl.mode", "disabled"));

  /** The keys that take a truth value, besides those for security and those without effect. */
  private static final Set<String> FLAGS =
      Set.of(
          ALL_ADDRESSES,
          "replication.enableMajorityReadConcern",
          JAVASCRIPT,
          "security.redactClientLogData",
          "storage.journal.enabled");

  /** The options that check their own number, except memoryMB, which the launcher reads too. */
  private static final Set<String> NUMBER_OPTIONS =
      Set.of(
          "cacheSizeMB", "port", "oplogSize", "oplogMinRetentionHours", "httpPort", "metricsPort");

  /** Sections of mongod's file whose other keys are refused, because they would be missed. */
  private static final List<String> MISSING =
      List.of("auditLog.", "net.ssl.", "net.tls.", "security.", "sharding.", "snmp.");

  private ConfigKeys() {}

  /** The name under which a key is listed, if mongod has two for it. */
  static String usualName(String key) {
    return key.equals("replication.replSet") ? "replication.replSetName" : key;
  }

  /** The option for a key, as on the command line, or the parameter with its prefix. */
  static Optional<String> option(String key) {
    return Optional.ofNullable(OPTIONS.get(key))
        .or(() -> SecuritySetting.byKey(key).map(SecuritySetting::optionName));
  }

  /** The only value that is accepted for a key. */
  static Optional<String> fixed(String key) {
    return Optional.ofNullable(FIXED.get(key));
  }

  /** What a key takes, as far as the file decides that; options check their own values. */
  static ValueKind kind(String key) {
    SecuritySetting security = SecuritySetting.byKey(key).orElse(null);
    if (security == SecuritySetting.AUTH) {
      return ValueKind.ENABLED;
    }
    if (key.equals(LOG_ROTATE)) {
      return ValueKind.ROTATION;
    }
    if (key.equals(PROFILING_MODE)) {
      return ValueKind.PROFILING;
    }
    if (key.equals(MAX_CONNECTIONS)) {
      return ValueKind.NUMBER;
    }
    boolean isFlag = FLAGS.contains(key) || (security != null && security.isFlag());
    return isFlag ? ValueKind.FLAG : IgnoredKeys.kind(key).orElse(ValueKind.TEXT);
  }

  /** Whether a key may take a truth value or a number, unlike a name, a path or a password. */
  static boolean mayTakeTruthOrNumber(String key) {
    String option = option(key).orElse(key);
    return kind(key) == ValueKind.FLAG
        || kind(key) == ValueKind.NUMBER
        || NUMBER_OPTIONS.contains(option)
        || (option.startsWith(PARAMETER) && !option.endsWith("Password"))
        || key.startsWith(AUDIT_FILTER + ".")
        || key.startsWith(PROFILE_FILTER + ".");
  }

  /** Whether a key takes a query, which YAML may write as a section. */
  static boolean isQuery(String key) {
    return key.equals(AUDIT_FILTER) || key.equals(PROFILE_FILTER);
  }

  /** Whether it is a feature of MongoDB that TapDB lacks. */
  static boolean isMissing(String key) {
    return MISSING.stream().anyMatch(key::startsWith);
  }

  /** Whether that is the name of a section, which may be empty. */
  static boolean isSection(String name) {
    String prefix = name + ".";
    return prefix.equals(PARAMETER) || known().anyMatch(key -> key.startsWith(prefix));
  }

  private static Stream<String> known() {
    List<String> security = Stream.of(SecuritySetting.values()).map(SecuritySetting::key).toList();
    return Stream.of(
            OPTIONS.keySet(),
            security,
            List.of(ALL_ADDRESSES),
            FIXED.keySet(),
            IgnoredKeys.all(),
            MISSING)
        .flatMap(java.util.Collection::stream);
  }

  /** The key that was probably meant; empty if none is similar. */
  static Optional<String> similar(String key) {
    return Spelling.nearest(key, known().filter(each -> !each.endsWith(".")).toList());
  }

  /** The only key with the same last name, which this one probably is under the wrong heading. */
  static Optional<String> misplaced(String key) {
    String name = "." + key.substring(key.lastIndexOf('.') + 1);
    List<String> found = known().filter(each -> each.endsWith(name)).toList();
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }
}
