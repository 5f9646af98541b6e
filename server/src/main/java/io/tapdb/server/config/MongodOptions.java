// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The options of mongod, each as the key of the configuration file that means the same. What a
 * setting does is decided for its key alone, so the command line, YAML and the format before YAML
 * cannot disagree.
 */
final class MongodOptions {
  /** An option and its key in each line. */
  private static final String TABLE =
      """
      bind_ip                             net.bindIp
      bind_ip_all                         net.bindIpAll
      cpu                                 systemLog.cpu
      dbpath                              storage.dbPath
      directoryperdb                      storage.directoryPerDB
      enableFreeMonitoring                cloud.monitoring.free.state
      enableMajorityReadConcern           replication.enableMajorityReadConcern
      filePermissions                     net.unixDomainSocket.filePermissions
      fork                                processManagement.fork
      inMemorySizeGB                      storage.inMemory.engineConfig.inMemorySizeGB
      ipv6                                net.ipv6
      javascript                          security.javascriptEnabled
      journal                             storage.journal.enabled
      journalCommitInterval               storage.journal.commitIntervalMs
      listenBacklog                       net.listenBacklog
      logappend                           systemLog.logAppend
      logpath                             systemLog.path
      logRotate                           systemLog.logRotate
      maxConns                            net.maxIncomingConnections
      memoryMB                            processManagement.memoryMB
      networkMessageCompressors           net.compression.compressors
      noauth                              security.authorization
      nohttpinterface                     net.http.enabled
      noIndexBuildRetry                   storage.indexBuildRetry
      nojournal                           storage.journal.enabled
      noobjcheck                          net.wireObjectCheck
      noprealloc                          storage.mmapv1.preallocDataFiles
      noscripting                         security.javascriptEnabled
      notablescan                         setParameter.notablescan
      nounixsocket                        net.unixDomainSocket.enabled
      nssize                              storage.mmapv1.nsSize
      objcheck                            net.wireObjectCheck
      oplogMinRetentionHours              storage.oplogMinRetentionHours
      oplogSize                           replication.oplogSizeMB
      pidfilepath                         processManagement.pidFilePath
      port                                net.port
      profile                             operationProfiling.mode
      profileFilter                       operationProfiling.filter
      quiet                               systemLog.quiet
      rateLimit                           operationProfiling.rateLimit
      replSet                             replication.replSetName
      replSetName                         replication.replSetName
      rest                                net.http.RESTInterfaceEnabled
      serviceExecutor                     net.serviceExecutor
      slowms                              operationProfiling.slowOpThresholdMs
      slowOpSampleRate                    operationProfiling.slowOpSampleRate
      smallfiles                          storage.mmapv1.smallFiles
      sslMode                             net.ssl.mode
      storageEngine                       storage.engine
      syncdelay                           storage.syncPeriodSecs
      syslogFacility                      systemLog.syslogFacility
      timeStampFormat                     systemLog.timeStampFormat
      timeZoneInfo                        processManagement.timeZoneInfo
      traceExceptions                     systemLog.traceAllExceptions
      unixSocketPrefix                    net.unixDomainSocket.pathPrefix
      verbose                             systemLog.verbosity
      wiredTigerCacheSizeGB               storage.wiredTiger.engineConfig.cacheSizeGB
      wiredTigerCacheSizePct              storage.wiredTiger.engineConfig.cacheSizePct
      wiredTigerCheckpointDelaySecs       storage.wiredTiger.engineConfig.checkpointDelaySecs
      wiredTigerCollectionBlockCompressor storage.wiredTiger.collectionConfig.blockCompressor
      wiredTigerCollectionConfigString    storage.wiredTiger.collectionConfig.configString
      wiredTigerDirectoryForIndexes       storage.wiredTiger.engineConfig.directoryForIndexes
      wiredTigerEngineConfigString        storage.wiredTiger.engineConfig.configString
      wiredTigerIndexConfigString         storage.wiredTiger.indexConfig.configString
      wiredTigerIndexPrefixCompression    storage.wiredTiger.indexConfig.prefixCompression
      wiredTigerJournalCompressor         storage.wiredTiger.engineConfig.journalCompressor
      wiredTigerMaxCacheOverflowFileSizeGB storage.wiredTiger.engineConfig.maxCacheOverflowFileSizeGB
      wiredTigerStatisticsLogDelaySecs    storage.wiredTiger.engineConfig.statisticsLogDelaySecs
      wiredTigerStatisticsSetting         storage.wiredTiger.engineConfig.statistics
      zstdDefaultCompressionLevel         storage.wiredTiger.engineConfig.zstdCompressionLevel
      """;

  private static final Map<String, String> KEYS =
      TABLE
          .lines()
          .map(line -> line.split(" +", 2))
          .collect(Collectors.toMap(row -> row[0], row -> row[1]));

  private static final Set<String> YES = Set.of("true", "yes", "on", "1", "");
  private static final Set<String> NO = Set.of("false", "no", "off", "0");
  private static final List<String> PROFILING_MODES = List.of("off", "slowOp", "all");

  private MongodOptions() {}

  /** The names of the options, without dashes. */
  static Set<String> names() {
    return new TreeSet<>(KEYS.keySet());
  }

  /** Whether an option may stand without a value. */
  static boolean isFlag(String option) {
    return option.equals("notablescan")
        || option.equals("verbose")
        || ConfigKeys.kind(key(option, "")) == ValueKind.FLAG;
  }

  /** The key of an option; a name that is no option stays as it is. */
  static String key(String option, String value) {
    if (option.equals("setParameter")) {
      return ConfigKeys.PARAMETER + value.substring(0, Math.max(0, value.indexOf('=')));
    }
    return SecuritySetting.byOptionName(option)
        .map(SecuritySetting::key)
        .orElse(KEYS.getOrDefault(option.matches("v+") ? "verbose" : option, option));
  }

  /** Adds an option, whose value is empty if it stands alone, as its key with that key's value. */
  static void add(ConfigSettings settings, String option, String value) throws IOException {
    String key = key(option, value);
    settings.put(
        key,
        switch (option) {
          case "auth" -> isOn(settings, key, value) ? "enabled" : "disabled";
          case "noauth" -> isOn(settings, key, value) ? "disabled" : "enabled";
          case "notablescan" -> String.valueOf(isOn(settings, key, value));
          case "profile" -> profilingMode(settings, key, value);
          case "setParameter" -> value.substring(value.indexOf('=') + 1);
          default -> translated(settings, option, key, value);
        });
  }

  private static String translated(ConfigSettings settings, String option, String key, String value)
      throws IOException {
    if (option.equals("verbose") || option.matches("v+")) {
      int level = option.equals("verbose") ? 1 : option.length();
      return String.valueOf(
          value.matches("v+") ? value.length() : (isOn(settings, key, value) ? level : 0));
    }
    return ConfigKeys.kind(key) == ValueKind.FLAG
        ? String.valueOf(isOn(settings, key, value) != option.startsWith("no"))
        : value;
  }

  private static String profilingMode(ConfigSettings settings, String key, String level)
      throws IOException {
    if (!level.matches("[012]")) {
      throw settings.refused("has '" + level + "' for " + key, key, "; it takes 0, 1 or 2");
    }
    return PROFILING_MODES.get(Integer.parseInt(level));
  }

  /** For an option mongod takes more truth values than in YAML. */
  static boolean isOn(ConfigSettings settings, String key, String value) throws IOException {
    String word = value.toLowerCase(Locale.ROOT);
    if (!YES.contains(word) && !NO.contains(word)) {
      throw settings.refused(
          "has '" + value + "' for " + key, key, "; it takes true or false, yes or no, on or off");
    }
    return YES.contains(word);
  }
}
