// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.parameter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.mirrorreads.MirrorParameters;
import io.tapdb.replica.identity.Mechanism;
import io.tapdb.replica.port.LogLevels;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/** All parameters of a node. */
public final class Parameters {
  /** The most iterations of SCRAM that a node stores, and so the most that a client computes. */
  public static final int MAX_SCRAM_ITERATIONS = 10_000_000;

  /** A year either way. */
  private static final long MAX_OFFSET = 366L * 24 * 3600 * 1000;

  private final Map<String, Parameter<?>> all = new TreeMap<>();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /** Parameters that exist only if the node was started for tests. */
  private final Map<String, Parameter<?>> forTests = new TreeMap<>();

  public final Parameter<Boolean> enableTestCommands =
      add(Parameter.flag("enableTestCommands", false, false));
  public final Parameter<Long> cursorTimeoutMillis =
      add(Parameter.number("cursorTimeoutMillis", 600_000, 1, Long.MAX_VALUE));
  public final Parameter<Boolean> ttlMonitorEnabled =
      add(Parameter.flag("ttlMonitorEnabled", true, true));
  public final Parameter<Long> ttlMonitorSleepSecs =
      add(Parameter.number("ttlMonitorSleepSecs", 60, 1, Integer.MAX_VALUE));
  public final Parameter<Boolean> notablescan = add(Parameter.flag("notablescan", false, true));
  public final Parameter<Boolean> columnCache = add(Parameter.flag("columnCache", true, true));
  public final Parameter<Boolean> allowDiskUseByDefault =
      add(Parameter.flag("allowDiskUseByDefault", true, true));
  public final Parameter<Long> sortMemoryBytes =
      add(
          Parameter.number(
              "internalQueryMaxBlockingSortMemoryUsageBytes", 100L << 20, 0, Long.MAX_VALUE));

  /** Whether requests may run JavaScript. */
  public final Parameter<Boolean> javascriptEnabled =
      add(Parameter.flag("javascriptEnabled", false, false));

  /**
   * The most memory of one request's scripts; with 0 or less, only the node's account limits it.
   */
  public final Parameter<Long> jsHeapLimitMegabytes =
      add(Parameter.number("jsHeapLimitMB", 256, Integer.MIN_VALUE, Integer.MAX_VALUE));

  /** How long one call of a script may take; 0 for no limit. */
  public final Parameter<Long> scriptTimeoutMillis =
      add(Parameter.number("internalQueryJavaScriptFnTimeoutMillis", 60_000, 0, Integer.MAX_VALUE));

  /** The name of the storage engine in {@code serverStatus} is MongoDB's. */
  public final Parameter<Boolean> reportWiredTiger =
      add(Parameter.flag("reportWiredTiger", false, true));

  public final Parameter<Long> syncDelaySecs = add(Parameter.number("syncdelay", 60, 1, 9000));

  /** From the beginning of one search for damage to that of the next; 0 for none. */
  public final Parameter<Long> scrubIntervalSecs =
      add(Parameter.number("scrubIntervalSecs", 86_400, 0, Integer.MAX_VALUE));

  public final Parameter<Long> scrubMegabytesPerSec =
      add(Parameter.number("scrubMBPerSec", 4, 1, 100_000));
  public final Parameter<Boolean> createRollbackDataFiles =
      add(Parameter.flag("createRollbackDataFiles", true, true));
  public final Parameter<Long> rollbackTimeLimitSecs =
      add(Parameter.number("rollbackTimeLimitSecs", 86_400, 1, Integer.MAX_VALUE));
  public final Parameter<Long> numInitialSyncAttempts =
      add(Parameter.number("numInitialSyncAttempts", 10, 1, Integer.MAX_VALUE));

  /** How often in 24 hours a member may replace damaged data by a copy; 0 turns healing off. */
  public final Parameter<Long> maxHealingsPerDay =
      add(Parameter.number("maxHealingsPerDay", 3, 0, 1000));

  /** The longest time that an initial sync waits for a sync source that does not answer. */
  public final Parameter<Long> initialSyncTransientErrorRetryPeriodSeconds =
      add(
          Parameter.number(
              "initialSyncTransientErrorRetryPeriodSeconds", 86_400, 0, Integer.MAX_VALUE));

  public final Parameter<Long> clockOffsetMillis =
      addForTests(Parameter.number("clockOffsetMillis", 0, -MAX_OFFSET, MAX_OFFSET));

  /** Imitates a slow disk: each block that is read from the store's files takes so much longer. */
  public final Parameter<Long> storeReadDelayMicros =
      addForTests(Parameter.number("storeReadDelayMicros", 0, 0, 1_000_000));

  /** Whether a primary that steps down has another member run for election at once. */
  public final Parameter<Boolean> enableElectionHandoff =
      add(Parameter.flag("enableElectionHandoff", true, true));

  /**
   * Whether a primary whose process is gone is replaced without waiting for the election timeout.
   */
  public final Parameter<Boolean> enableElectionOnEvidence =
      add(Parameter.flag("enableElectionOnEvidence", true, true));

  public final Parameter<Double> electionOffsetFraction =
      add(Parameter.fraction("replElectionTimeoutOffsetLimitFraction", 0.15, 0.01, 1));
  public final Parameter<Long> priorityTakeoverFreshnessSeconds =
      add(Parameter.number("priorityTakeoverFreshnessWindowSeconds", 2, 0, Integer.MAX_VALUE));
  public final Parameter<Boolean> allowMultipleArbiters =
      add(Parameter.flag("allowMultipleArbiters", false, false));
  public final Parameter<Long> maxSyncSourceLagSecs =
      add(Parameter.number("maxSyncSourceLagSecs", 30, 1, Integer.MAX_VALUE));
  public final Parameter<Long> changeSyncSourceThresholdMillis =
      add(Parameter.number("changeSyncSourceThresholdMillis", 5, 0, Integer.MAX_VALUE));
  public final Parameter<Long> maxNumSyncSourceChangesPerHour =
      add(Parameter.number("maxNumSyncSourceChangesPerHour", 3, 0, Integer.MAX_VALUE));

  /** How long a sync source may take to find this member's position in its oplog. */
  public final Parameter<Long> oplogInitialFindMaxSeconds =
      add(Parameter.number("oplogInitialFindMaxSeconds", 5, 1, Integer.MAX_VALUE));

  /** The largest number of oplog entries that are applied as one batch. */
  public final Parameter<Long> replBatchLimitOperations =
      add(Parameter.number("replBatchLimitOperations", 5000, 1, 1_000_000));

  /** From the beginning of one comparison of the members' data to that of the next; 0 for none. */
  public final Parameter<Long> comparisonIntervalSecs =
      add(Parameter.number("comparisonIntervalSecs", 86_400, 0, Integer.MAX_VALUE));

  public final Parameter<Long> comparisonKbPerSec =
      add(Parameter.number("comparisonKBPerSec", 8192, 1, Integer.MAX_VALUE));
  public final Parameter<Long> comparisonTimePercent =
      add(Parameter.number("comparisonTimePercent", 1, 1, 100));
  public final Parameter<Boolean> writePeriodicNoops =
      add(Parameter.flag("writePeriodicNoops", true, true));
  public final Parameter<Long> periodicNoopIntervalSecs =
      add(Parameter.number("periodicNoopIntervalSecs", 10, 1, 10));
  public final Parameter<Long> preImagesMaxMegabytes =
      add(Parameter.number("preImagesMaxMB", 0, 0, Integer.MAX_VALUE));
  public final Parameter<Boolean> undoInNewSets = add(Parameter.flag("undoInNewSets", true, true));
  public final Parameter<Long> historySecs =
      add(Parameter.number("minSnapshotHistoryWindowInSeconds", 300, 0, 100_000));
  public final Parameter<Long> transactionLifetimeSecs =
      add(Parameter.number("transactionLifetimeLimitSeconds", 60, 1, Integer.MAX_VALUE));

  /** How long the first statement of a transaction waits for another transaction. */
  public final Parameter<Long> transactionWaitMillis =
      add(Parameter.number("transactionWaitMillis", 1000, 0, Integer.MAX_VALUE));

  public final Parameter<Long> sessionTimeoutMinutes =
      add(
          Parameter.startNumber(
              "localLogicalSessionTimeoutMinutes", 30, 1, Integer.MAX_VALUE / 60_000));
  public final Parameter<Long> clockDriftSecs =
      add(
          Parameter.startNumber(
              "maxAcceptableLogicalClockDriftSecs", 365L * 24 * 3600, 1, Integer.MAX_VALUE));
  public final Parameter<Long> shutdownMillis =
      add(
          Parameter.number(
              "shutdownTimeoutMillisForSignaledShutdown", 15_000, 0, Integer.MAX_VALUE));

  /** Whether clients on this machine may create the first user without a login. */
  public final Parameter<Boolean> enableLocalhostAuthBypass =
      add(Parameter.flag("enableLocalhostAuthBypass", true, false));

  public final Parameter<Set<Mechanism>> authenticationMechanisms =
      add(MechanismsParameter.of("authenticationMechanisms"));
  public final Parameter<Integer> authSchemaVersion =
      add(Parameter.shown("authSchemaVersion", 5, Value::of, "no command"));
  public final Parameter<Long> authFailedDelayMs =
      add(Parameter.number("authFailedDelayMs", 0, 0, 5000));
  public final Parameter<Long> accessTokenLifetimeSecs =
      add(Parameter.number("accessTokenLifetimeSecs", 900, 1, 86_400));
  private final Parameter<Long> scramIterationCount =
      add(Parameter.number("scramIterationCount", 10_000, 5000, MAX_SCRAM_ITERATIONS));
  private final Parameter<Long> scramSha256IterationCount =
      add(Parameter.number("scramSHA256IterationCount", 15_000, 5000, MAX_SCRAM_ITERATIONS));

  /** The parameters of flow control, combined. */
  public final FlowSettings flow = new FlowSettings();

  public final Parameter<Object> enableFlowControl =
      add(FlowParameter.of("enableFlowControl", flow));
  public final Parameter<Object> flowControlStrategy =
      add(FlowParameter.of("flowControlStrategy", flow));
  public final Parameter<Object> flowControlTargetLagSeconds =
      add(FlowParameter.of("flowControlTargetLagSeconds", flow));
  public final Parameter<Object> flowControlThresholdLagPercentage =
      add(FlowParameter.of("flowControlThresholdLagPercentage", flow));
  public final Parameter<Object> flowControlMaxSamples =
      add(FlowParameter.of("flowControlMaxSamples", flow));
  public final Parameter<Object> flowControlSamplePeriod =
      add(FlowParameter.of("flowControlSamplePeriod", flow));
  public final Parameter<Object> flowControlMinTicketsPerSecond =
      add(FlowParameter.of("flowControlMinTicketsPerSecond", flow));
  public final Parameter<Object> flowControlDecayConstant =
      add(FlowParameter.of("flowControlDecayConstant", flow));
  public final Parameter<Object> flowControlFudgeFactor =
      add(FlowParameter.of("flowControlFudgeFactor", flow));
  public final Parameter<Object> flowControlTicketAdderConstant =
      add(FlowParameter.of("flowControlTicketAdderConstant", flow));
  public final Parameter<Object> flowControlTicketMultiplierConstant =
      add(FlowParameter.of("flowControlTicketMultiplierConstant", flow));
  public final Parameter<Object> flowControlWarnThresholdSeconds =
      add(FlowParameter.of("flowControlWarnThresholdSeconds", flow));

  /** Whether read concern {@code majority} is supported. */
  public final Parameter<Boolean> enableMajorityReadConcern =
      add(Parameter.flag("enableMajorityReadConcern", true, false));

  public final Parameter<String> featureCompatibilityVersion =
      add(
          Parameter.shown(
              "featureCompatibilityVersion",
              Compatibility.LATEST,
              version -> Value.of(new DocWriter(32).put("version", version).build()),
              "the command setFeatureCompatibilityVersion"));

  /** Lowers the number of clients' connections that memory and open files allow. */
  public final Parameter<Long> maxIncomingConnections =
      add(Parameter.startNumber("maxIncomingConnections", 1_000_000, 1, Integer.MAX_VALUE));

  /** Compresses the files that the store writes from now on. */
  public final Parameter<String> blockCompressor =
      add(Parameter.startChoice("blockCompressor", "lz4", "none", "snappy", "zlib", "zstd"));

  /** The compressors for clients and other nodes, the preferred one first. */
  public final Parameter<String> networkMessageCompressors =
      add(Parameter.startText("networkMessageCompressors", "zstd,snappy,zlib"));

  public final Parameter<MirrorParameters> mirrorReads = add(MirrorParameter.of("mirrorReads"));
  public final Parameter<Long> mirrorReadsMaxConnPoolSize =
      add(Parameter.startNumber("mirrorReadsMaxConnPoolSize", 4, 1, 1000));

  /** For how long a secondary plays requests to itself, so that a primary's code is compiled. */
  public final Parameter<Long> rehearsalSecs =
      add(Parameter.startNumber("rehearsalSecs", 40, 0, 3600));

  /** Operations that take this many milliseconds or longer are slow. */
  public final Parameter<Long> slowOpThresholdMs =
      add(Parameter.number("slowOpThresholdMs", 100, Integer.MIN_VALUE, Integer.MAX_VALUE));

  /** The fraction of slow operations that is logged. */
  public final Parameter<Double> slowOpSampleRate =
      add(Parameter.fraction("slowOpSampleRate", 1, 0, 1));

  /** The profiling level of users' databases until {@code profile} sets one. */
  public final Parameter<Integer> profilingMode = add(ProfilerParameter.mode("profilingMode"));

  /** The filter of the profiler until {@code profile} sets one. */
  public final Parameter<Optional<Doc>> profileFilter =
      add(ProfilerParameter.filter("profileFilter"));

  /** Whether the log hides the values in the commands and documents of clients. */
  public final Parameter<Boolean> redactClientLogData =
      add(Parameter.flag("redactClientLogData", false, true));

  /** Whether the audit log also records the requests that were allowed. */
  public final Parameter<Boolean> auditAuthorizationSuccess =
      add(Parameter.flag("auditAuthorizationSuccess", false, true));

  private final AtomicReference<LogLevels> logLevels = new AtomicReference<>(LogLevels.USUAL);
  public final Parameter<LogLevels> logComponentVerbosity =
      add(LogLevelParameter.of("logComponentVerbosity", logLevels));
  public final Parameter<Integer> logLevel = add(LogLevelParameter.general("logLevel", logLevels));

  /** The parameters of the replication between clusters. */
  public final ClusterReplicationSettings clusterReplication = new ClusterReplicationSettings();

  public final QueryStatsSettings queryStats = new QueryStatsSettings();

  public Parameters() {
    queryStats.all().forEach(this::add);
    clusterReplication.all().forEach(this::add);
  }

  /** The iteration count with which a variant of SCRAM stores new passwords. */
  public int iterations(Mechanism scram) {
    boolean isSha1 = scram == Mechanism.SCRAM_SHA_1;
    return (isSha1 ? scramIterationCount : scramSha256IterationCount).get().intValue();
  }

  /** The log verbosity of each component. */
  public LogLevels logLevels() {
    return logLevels.get();
  }

  private <T> Parameter<T> add(Parameter<T> parameter) {
    all.put(parameter.name(), parameter);
    return parameter;
  }

  /** Adds a parameter that the process defines; to be called before the first request. */
  public void addOfProcess(Parameter<?> parameter) {
    add(parameter);
  }

  private <T> Parameter<T> addForTests(Parameter<T> parameter) {
    forTests.put(parameter.name(), parameter);
    return parameter;
  }

  /**
   * Sets parameters before the node starts.
   *
   * @param given names and values as text
   * @throws TapdbException naming the parameter that is unknown or has an invalid value
   */
  public void setAtStart(Map<String, String> given) {
    Map<String, String> rest = new LinkedHashMap<>(given);
    String tests = rest.remove(enableTestCommands.name());
    if (tests != null) {
      enableTestCommands.set(Value.of(tests));
    }
    if (enableTestCommands.get()) {
      all.putAll(forTests);
    }
    rest.forEach((name, value) -> find(name).set(Value.of(value)));
  }

  /** The value of a parameter as it is shown. */
  public Value show(String name) {
    return find(name).show();
  }

  public Parameter<?> find(String name) {
    Parameter<?> parameter = all.get(name);
    if (parameter == null) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS,
          "unknown parameter '" + name + "'; getParameter '*' lists all");
    }
    return parameter;
  }

  /** Registers a listener for changes while the node runs. */
  public void onChanged(Runnable listener) {
    listeners.add(listener);
  }

  /** Calls the listeners after a change. */
  public void changed() {
    listeners.forEach(Runnable::run);
  }

  public boolean has(String name) {
    return all.containsKey(name);
  }

  public Collection<Parameter<?>> all() {
    return all.values();
  }
}
