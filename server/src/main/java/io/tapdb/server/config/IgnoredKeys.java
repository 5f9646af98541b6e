// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import static io.tapdb.server.config.ValueKind.FLAG;
import static io.tapdb.server.config.ValueKind.NUMBER;
import static io.tapdb.server.config.ValueKind.TEXT;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The keys of mongod, also of older versions and of the Enterprise edition, whose values do not
 * matter to TapDB. Each is listed, because a section that took any key would also swallow one that
 * has slipped into it, such as {@code authorization}.
 */
final class IgnoredKeys {
  private static final String LOG_COMPONENTS =
      """
      accessControl assert command control executor extension ftdc geo globalIndex index journal
      network network.asio network.bridge network.connectionPool processHealth query query.ce
      query.optimizer query.rejected queryStats replication replication.election
      replication.heartbeats replication.initialSync replication.rollback resourceConsumption
      sharding sharding.migration sharding.migrationPerf sharding.rangeDeleter sharding.reshard
      sharding.shardingCatalogRefresh storage storage.journal storage.magicRestore storage.recovery
      storage.wt storage.wt.wtBackup storage.wt.wtCheckpoint storage.wt.wtCompact
      storage.wt.wtEviction storage.wt.wtHS storage.wt.wtRecovery storage.wt.wtRTS
      storage.wt.wtSalvage storage.wt.wtTiered storage.wt.wtTimestamp storage.wt.wtTransaction
      storage.wt.wtVerify storage.wt.wtWriteLog streams tenantMigration test tracking transaction
      write
      """;

  private static final Map<String, ValueKind> KEYS = new HashMap<>();

  static {
    add("", FLAG, "net.ipv6", "net.wireObjectCheck");
    add("", FLAG, "storage.directoryPerDB", "storage.indexBuildRetry");
    add("", FLAG, "systemLog.quiet", "systemLog.traceAllExceptions");
    add("", NUMBER, "storage.journal.commitIntervalMs");
    add("", TEXT, "net.serviceExecutor", "systemLog.syslogFacility", "systemLog.timeStampFormat");
    add("", FLAG, "systemLog.logAppend", "systemLog.cpu");
    add("", NUMBER, "net.listenBacklog", "net.reservedAdminThreads");
    add("", NUMBER, "operationProfiling.rateLimit");
    add("", TEXT, "replication.secondaryIndexPrefetch");
    add("cloud.monitoring.free.", TEXT, "state", "tags", "url");
    add("net.http.", FLAG, "enabled", "JSONPEnabled", "RESTInterfaceEnabled");
    add("net.http.", NUMBER, "port");
    add("net.unixDomainSocket.", FLAG, "enabled");
    add("net.unixDomainSocket.", TEXT, "pathPrefix", "filePermissions");
    add("processManagement.", FLAG, "fork");
    add("processManagement.", TEXT, "pidFilePath", "timeZoneInfo");
    String service = "processManagement.windowsService.";
    add(service, TEXT, "serviceName", "displayName", "description");
    add(service, TEXT, "serviceUser", "servicePassword");
    add("storage.mmapv1.", FLAG, "preallocDataFiles", "smallFiles");
    add("storage.mmapv1.", NUMBER, "nsSize");
    add("storage.mmapv1.quota.", FLAG, "enforced");
    add("storage.mmapv1.quota.", NUMBER, "maxFilesPerDB");
    add("storage.mmapv1.journal.", NUMBER, "debugFlags", "commitIntervalMs");
    for (String engine : Set.of("storage.inMemory.", "storage.wiredTiger.")) {
      add(engine + "engineConfig.", NUMBER, "statisticsLogDelaySecs");
      add(engine + "engineConfig.", TEXT, "configString");
      add(engine + "collectionConfig.", TEXT, "configString");
      add(engine + "indexConfig.", TEXT, "configString");
    }
    add("storage.inMemory.engineConfig.", NUMBER, "inMemorySizeGB");
    String tiger = "storage.wiredTiger.engineConfig.";
    add(tiger, FLAG, "directoryForIndexes");
    add(tiger, NUMBER, "cacheSizeGB", "cacheSizePct", "maxCacheOverflowFileSizeGB");
    add(tiger, NUMBER, "checkpointDelaySecs", "checkpointSizeMB", "zstdCompressionLevel");
    add(tiger, TEXT, "journalCompressor", "statistics");
    add("storage.wiredTiger.indexConfig.", FLAG, "prefixCompression");
    for (String component : LOG_COMPONENTS.strip().split("\\s+")) {
      add("systemLog.component." + component + ".", NUMBER, "verbosity");
    }
  }

  private IgnoredKeys() {}

  private static void add(String section, ValueKind kind, String... names) {
    for (String name : names) {
      KEYS.put(section + name, kind);
    }
  }

  /** What such a key takes; empty for any other key. */
  static Optional<ValueKind> kind(String key) {
    return key.startsWith(ConfigKeys.PARAMETER)
            && IgnoredParameters.NAMES.contains(key.substring(ConfigKeys.PARAMETER.length()))
        ? Optional.of(TEXT)
        : Optional.ofNullable(KEYS.get(key));
  }

  /** Whether TapDB does what a value of such a key asks for anyway, so that nothing is ignored. */
  static boolean isMet(String key, String value) {
    return switch (key) {
      case "systemLog.logAppend" -> value.equals("true");
      // the oplog is synced as soon as it has new entries
      case "storage.journal.commitIntervalMs", ConfigKeys.PARAMETER + "journalCommitInterval" ->
          true;
      default -> false;
    };
  }

  /** Whether a value for WiredTiger does more than to tune it. */
  static boolean asksForEncryption(String key, String value) {
    return (key.endsWith(".configString") || key.endsWith(".wiredTigerEngineRuntimeConfig"))
        && value.contains("encryption");
  }

  static Set<String> all() {
    return Set.copyOf(KEYS.keySet());
  }
}
