// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.server.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reads, sets and refuses every parameter in every possible way. */
@Timeout(180)
class ParametersTest {
  /** When a parameter can be set: at the start and at runtime, only at the start, never. */
  private enum When {
    ALWAYS,
    START,
    NEVER
  }

  /**
   * One parameter.
   *
   * @param usual its default
   * @param other another valid value
   * @param bad an invalid value
   */
  private record Row(String name, When when, Value usual, Value other, Value bad) {
    /** The other value as written in a configuration file, where a list is one string. */
    String inFile() {
      return other.isArray() ? text(other) : other.toString();
    }

    /** A value as written on a command line. */
    String text(Value value) {
      if (value.isArray()) {
        return value.toString().replaceAll("[\\[\\]\" ]", "");
      }
      return value.isString() ? value.string() : value.toString();
    }
  }

  /**
   * The defaults are MongoDB's, except for oplogInitialFindMaxSeconds; the test enables test
   * commands.
   */
  private static final String TABLE =
      """
      enableTestCommands | START | true | true | 'maybe'
      auditAuthorizationSuccess | ALWAYS | false | true | 'maybe'
      profilingMode | START | 'off' | 'slowOp' | 'slow'
      redactClientLogData | ALWAYS | false | true | 'maybe'
      enableLocalhostAuthBypass | START | true | false | 'maybe'
      authenticationMechanisms | START | ['MONGODB-X509', 'SCRAM-SHA-1', 'SCRAM-SHA-256'] \
      | ['SCRAM-SHA-256'] | 'PLAIN'
      authSchemaVersion | NEVER | 5 | 3 | 3
      authFailedDelayMs | ALWAYS | 0 | 100 | 5001
      accessTokenLifetimeSecs | ALWAYS | 900 | 60 | 0
      scramIterationCount | ALWAYS | 10000 | 5000 | 4999
      scramSHA256IterationCount | ALWAYS | 15000 | 5000 | 4999
      allowMultipleArbiters | START | false | true | 'maybe'
      blockCompressor | START | 'lz4' | 'zstd' | 'gzip'
      changeSyncSourceThresholdMillis | ALWAYS | 5 | 7 | -1
      clockOffsetMillis | ALWAYS | 0 | 1000 | 99999999999999
      clusterReplicationMode | ALWAYS | '' | 'master' | 'both'
      clusterReplicationSlaveNum | ALWAYS | 0 | 2 | -1
      clusterReplicationSyncPersistence | ALWAYS | true | false | 'maybe'
      createRollbackDataFiles | ALWAYS | true | false | 'maybe'
      comparisonIntervalSecs | ALWAYS | 86400 | 0 | -1
      comparisonKBPerSec | ALWAYS | 8192 | 100 | 0
      comparisonTimePercent | ALWAYS | 1 | 50 | 101
      cursorTimeoutMillis | ALWAYS | 600000 | 5000 | 0
      indexAdviceWatchSeconds | ALWAYS | 604800 | 0 | -1
      internalQueryStatsCacheSize | ALWAYS | '1%' | '20MB' | 5
      internalQueryStatsRateLimit | ALWAYS | -1 | 100 | -2
      internalQueryStatsSampleRate | ALWAYS | 0.0 | 0.5 | 2
      internalQueryStatsWriteCmdSampleRate | ALWAYS | 1.0 | 0.5 | 2
      columnCache | ALWAYS | true | false | 'maybe'
      enableElectionHandoff | ALWAYS | true | false | 'maybe'
      enableElectionOnEvidence | ALWAYS | true | false | 'maybe'
      enableFlowControl | ALWAYS | true | false | 'maybe'
      enableMajorityReadConcern | START | true | false | 'maybe'
      featureCompatibilityVersion | NEVER | {version: '8.0'} | '7.0' | '7.0'
      flowControlDecayConstant | ALWAYS | 0.5 | 0.25 | 0
      flowControlFudgeFactor | ALWAYS | 0.95 | 0.75 | 1.5
      flowControlMaxSamples | ALWAYS | 1000000 | 5000 | 1
      flowControlMinTicketsPerSecond | ALWAYS | 100 | 50 | 0
      flowControlSamplePeriod | ALWAYS | 1000 | 10 | 0
      flowControlStrategy | ALWAYS | 'smooth' | 'classic' | 'fast'
      flowControlTargetLagSeconds | ALWAYS | 10 | 3 | 0
      flowControlThresholdLagPercentage | ALWAYS | 0.5 | 0.75 | 2
      flowControlTicketAdderConstant | ALWAYS | 1000 | 10 | 0
      flowControlTicketMultiplierConstant | ALWAYS | 1.05 | 1.5 | 0.5
      flowControlWarnThresholdSeconds | ALWAYS | 10 | 0 | -1
      initialSyncTransientErrorRetryPeriodSeconds | ALWAYS | 86400 | 60 | -1
      internalQueryMaxBlockingSortMemoryUsageBytes | ALWAYS | 104857600 | 1000000 | -1
      internalQueryJavaScriptFnTimeoutMillis | ALWAYS | 60000 | 0 | -1
      javascriptEnabled | START | false | true | 'maybe'
      jsHeapLimitMB | ALWAYS | 256 | 1100 | 'much'
      reportWiredTiger | ALWAYS | false | true | 'maybe'
      localLogicalSessionTimeoutMinutes | START | 30 | 5 | 0
      logComponentVerbosity | ALWAYS | {verbosity: 0} \
      | {replication: {verbosity: 1, heartbeats: {verbosity: 2}}} | {foo: 1}
      logLevel | ALWAYS | 0 | 1 | 6
      maxAcceptableLogicalClockDriftSecs | START | 31536000 | 60 | 0
      maxHealingsPerDay | ALWAYS | 3 | 0 | -1
      maxNumSyncSourceChangesPerHour | ALWAYS | 3 | 0 | -1
      maxSyncSourceLagSecs | ALWAYS | 30 | 5 | 0
      transactionLifetimeLimitSeconds | ALWAYS | 60 | 30 | 0
      transactionWaitMillis | ALWAYS | 1000 | 0 | -1
      preImagesMaxMB | ALWAYS | 0 | 512 | -1
      minSnapshotHistoryWindowInSeconds | ALWAYS | 300 | 0 | -1
      mirrorReads | ALWAYS | {samplingRate: 0.01, maxTimeMS: 1000} \
      | {samplingRate: 0.5, maxTimeMS: 70} | {samplingRate: 2}
      maxIncomingConnections | START | 1000000 | 500 | 0
      mirrorReadsMaxConnPoolSize | START | 4 | 8 | 0
      networkMessageCompressors | START | 'zstd,snappy,zlib' | 'snappy' | 5
      rehearsalSecs | START | 40 | 0 | 3601
      storeReadDelayMicros | ALWAYS | 0 | 1 | -1
      allowDiskUseByDefault | ALWAYS | true | false | 'maybe'
      notablescan | ALWAYS | false | true | 'maybe'
      numInitialSyncAttempts | ALWAYS | 10 | 3 | 0
      oplogInitialFindMaxSeconds | ALWAYS | 5 | 60 | 0
      periodicNoopIntervalSecs | ALWAYS | 10 | 5 | 11
      priorityTakeoverFreshnessWindowSeconds | ALWAYS | 2 | 5 | -1
      replBatchLimitOperations | ALWAYS | 5000 | 100 | 0
      replElectionTimeoutOffsetLimitFraction | ALWAYS | 0.15 | 0.5 | 0
      rollbackTimeLimitSecs | ALWAYS | 86400 | 60 | 0
      scrubIntervalSecs | ALWAYS | 86400 | 0 | -1
      scrubMBPerSec | ALWAYS | 4 | 100 | 0
      shutdownTimeoutMillisForSignaledShutdown | ALWAYS | 15000 | 100 | -1
      slowOpSampleRate | ALWAYS | 1.0 | 0.5 | 1.5
      slowOpThresholdMs | ALWAYS | 100 | 50 | 1.5
      syncdelay | ALWAYS | 60 | 30 | 0
      ttlMonitorEnabled | ALWAYS | true | false | 'maybe'
      ttlMonitorSleepSecs | ALWAYS | 60 | 7 | 0
      writePeriodicNoops | ALWAYS | true | false | 'maybe'
      undoInNewSets | ALWAYS | true | false | 'maybe'
      """;

  /** These belong to the port, and have an effect only with certificates, issuers or other sets. */
  private static final List<String> WITH_CERTIFICATES =
      List.of(
          "tlsMode",
          "clusterReplicationExecutionUsername",
          "clusterReplicationExecutionPassword",
          "clusterReplicationMasterCtl",
          "clusterReplicationWorkDir",
          "linkCredentialsFile",
          "tlsUseSystemCA",
          "oidcIdentityProviders",
          "JWKSMinimumQuiescePeriodSecs",
          "tlsX509ExpirationWarningThresholdDays",
          "clusterAuthMode",
          "tlsClusterAuthX509Override",
          "tlsX509ClusterAuthDNOverride");

  private static final List<Row> ROWS = TABLE.lines().map(ParametersTest::row).toList();

  @TempDir private Path directory;

  private static Row row(String line) {
    String[] cells = line.split(" \\| ");
    return new Row(
        cells[0], When.valueOf(cells[1]), value(cells[2]), value(cells[3]), value(cells[4]));
  }

  private static Value value(String json) {
    return Json.parse("{v: " + json + "}").get("v");
  }

  private static List<Row> settable() {
    return ROWS.stream().filter(row -> row.when() != When.NEVER).toList();
  }

  /** Whether a value is as expected; for a document, only the named fields are compared. */
  private static void check(String name, Value shown, Value wanted) {
    if (!wanted.isDocument()) {
      assertThat(shown.toString()).as(name).isEqualTo(wanted.toString());
      return;
    }
    FieldCursor field = wanted.doc().fields();
    while (field.next()) {
      check(name + "." + field.name(), shown.doc().get(field.name()), field.value());
    }
  }

  private static Doc admin(RawClient client, String command) {
    return client.run("admin", Json.parse(command));
  }

  private static Value get(RawClient client, String name) {
    return admin(client, "{getParameter: 1, " + name + ": 1}").get(name);
  }

  @Test
  @Tag("full")
  void eachCanBeReadSetAndRefusedWhileTheNodeRuns() throws Exception {
    Map<String, String> started = Map.of("enableTestCommands", "1");
    try (RunningServer node = RunningServer.start(directory, started);
        RawClient client = node.client()) {
      Doc all = admin(client, "{getParameter: {allParameters: true, showDetails: true}}");
      TreeSet<String> names = new TreeSet<>();
      for (FieldCursor field = all.fields(); field.next(); ) {
        if (field.value().isDocument() && field.value().doc().has("settableAtStartup")) {
          names.add(field.name());
        }
      }
      ROWS.forEach(row -> names.remove(row.name()));
      names.removeAll(WITH_CERTIFICATES);
      // it takes any document; ProfilingModeTest has it
      names.remove("profileFilter");
      assertThat(names).as("parameters that need a row in TABLE").isEmpty();
      for (Row row : ROWS) {
        Doc details = all.get(row.name()).doc();
        check(row.name(), details.get("value"), row.usual());
        assertThat(details.get("settableAtRuntime").bool())
            .as(row.name())
            .isEqualTo(row.when() == When.ALWAYS);
        assertThat(details.get("settableAtStartup").bool())
            .as(row.name())
            .isEqualTo(row.when() != When.NEVER);
        checkSetting(client, row);
      }
    }
  }

  @Test
  @Tag("full")
  void thePortHasTheLimitOfConnectionsThatWasGiven() throws Exception {
    try (RunningServer node =
            RunningServer.start(directory, Map.of("maxIncomingConnections", "7"));
        RawClient client = node.client()) {
      Doc connections = admin(client, "{serverStatus: 1}").get("connections").doc();

      assertThat(connections.get("current").int32() + connections.get("available").int32())
          .isEqualTo(7);
    }
  }

  private static void checkSetting(RawClient client, Row row) {
    String set = "{setParameter: 1, " + row.name() + ": ";
    if (row.when() != When.ALWAYS) {
      Doc refused = admin(client, set + row.other() + "}");
      assertThat(refused.get("code").int32()).as("%s: %s", row.name(), refused).isEqualTo(20);
      return;
    }
    Value was = admin(client, set + row.other() + "}").get("was");
    check(row.name(), was, row.usual());
    check(row.name(), get(client, row.name()), row.other());
    for (String bad : List.of(row.bad().toString(), "{nonsense: 1}", "null")) {
      Doc refused = admin(client, set + bad + "}");
      assertThat(refused.get("code").int32()).as("%s: %s", row.name(), refused).isEqualTo(2);
      assertThat(refused.get("errmsg").string()).contains(row.name());
    }
    check(row.name(), get(client, row.name()), row.other());
    admin(client, set + row.usual() + "}");
  }

  @Test
  @Tag("full")
  void eachCanBeSetOnTheCommandLine() throws Exception {
    List<String> options = new ArrayList<>();
    for (Row row : settable()) {
      options.addAll(List.of("--setParameter", row.name() + "=" + row.text(row.other())));
    }
    try (ServerProcess node =
        ServerProcess.start("256m", directory.resolve("data"), options.toArray(String[]::new))) {
      checkAllSet(node);
    }
  }

  @Test
  @Tag("full")
  void eachCanBeSetInTheConfigurationFile() throws Exception {
    Path file = directory.resolve("tapdb.conf");
    String lines =
        settable().stream()
            .map(row -> "  " + row.name() + ": " + row.inFile() + "\n")
            .collect(Collectors.joining());
    Files.writeString(file, "setParameter:\n" + lines);
    try (ServerProcess node =
        ServerProcess.start("256m", directory.resolve("data"), "--config", file.toString())) {
      checkAllSet(node);
    }
  }

  private static void checkAllSet(ServerProcess node) {
    try (RawClient client = node.client()) {
      for (Row row : settable()) {
        check(row.name(), get(client, row.name()), row.other());
      }
    }
  }

  @Test
  void eachIsRefusedAtTheStartWithAValueThatItCannotHave() {
    for (Row row : ROWS) {
      if (row.name().equals("networkMessageCompressors")) {
        // released versions start with any value, so an unknown name is only warned of
        continue;
      }
      for (Value bad : List.of(row.bad(), Value.of("nonsense"), Value.of("{nonsense: 1}"))) {
        Map<String, String> given = new HashMap<>(Map.of("enableTestCommands", "1"));
        given.put(row.name(), row.text(bad));
        assertThatThrownBy(() -> new Parameters().setAtStart(given))
            .as("%s", given)
            .isInstanceOfSatisfying(
                TapdbException.class,
                refused -> assertThat(refused.code()).isEqualTo(ErrorCode.BAD_VALUE))
            .hasMessageContaining(row.name());
      }
    }
  }
}
