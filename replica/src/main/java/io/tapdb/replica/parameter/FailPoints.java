// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.parameter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** The fail points of a node: places where tests can make it fail. Thread-safe. */
public final class FailPoints {
  public static final String FAIL_COMMAND = "failCommand";
  public static final String FAIL_GET_MORE = "failGetMoreAfterCursorCheckout";
  public static final String ON_RETRYABLE_WRITE = "onPrimaryTransactionalWrite";
  public static final String DROP_CONNECTIONS = "dropConnections";
  public static final String THROTTLE_APPLY = "throttleOplogApplication";
  public static final String DELAY_REPLICATION = "delayReplication";
  public static final String FAIL_TASK = "failReplicationTask";
  public static final String LEAK_MEMORY = "leakMemory";
  public static final String COMPARE_AS_EMPTY = "compareAsEmpty";
  private static final String HOSTS = "hosts";
  private static final String OUTGOING_ONLY = "outgoingOnly";
  private static final String MILLIS = "millis";
  private static final String OPS_PER_SECOND = "opsPerSecond";

  private static final Map<String, Set<String>> FIELDS_BY_NAME =
      Map.of(
          FAIL_COMMAND,
          Set.of(
              "failCommands",
              "errorCode",
              "errorLabels",
              "closeConnection",
              "blockConnection",
              "blockTimeMS",
              "appName",
              "namespace",
              "writeConcernError",
              "failInternalCommands"),
          FAIL_GET_MORE,
          // MongoDB ignores closeConnection here too
          Set.of("errorCode", "closeConnection"),
          ON_RETRYABLE_WRITE,
          Set.of("closeConnection", "failBeforeCommitExceptionCode"),
          DROP_CONNECTIONS,
          Set.of(HOSTS, OUTGOING_ONLY),
          THROTTLE_APPLY,
          Set.of(OPS_PER_SECOND),
          DELAY_REPLICATION,
          Set.of(MILLIS),
          FAIL_TASK,
          Set.of("task"),
          COMPARE_AS_EMPTY,
          Set.of(),
          LEAK_MEMORY,
          Set.of("failCommands"));

  private final Map<String, Armed> armed = new ConcurrentHashMap<>();
  private final RandomGenerator random;
  private volatile Cutter network = (hosts, outgoingOnly) -> {};

  /** Closes connections to other members. */
  public interface Cutter {
    /**
     * Partitions the node from these members, and from no others.
     *
     * @param outgoingOnly whether connections that they open to this node stay
     */
    void cut(Set<HostPort> members, boolean outgoingOnly);
  }

  public FailPoints(RandomGenerator random) {
    this.random = random;
  }

  /** A fail point that is on. */
  private static final class Armed {
    private final Doc data;
    private final double probability;
    private long skip;
    private long times;
    private long entered;

    Armed(Doc data, double probability, long skip, long times) {
      this.data = data;
      this.probability = probability;
      this.skip = skip;
      this.times = times;
    }

    synchronized boolean fires(RandomGenerator random) {
      entered++;
      if (skip > 0) {
        skip--;
        return false;
      }
      if (times == 0 || random.nextDouble() >= probability) {
        return false;
      }
      times--;
      return true;
    }

    synchronized long entered() {
      return entered;
    }
  }

  /**
   * Turns a fail point on or off.
   *
   * @param mode {@code off}, {@code alwaysOn}, {@code {times: n}}, {@code {skip: n}} or {@code
   *     {activationProbability: p}}
   * @return how often it had been entered before
   */
  public long configure(String name, Value mode, Doc data) {
    Set<String> fields = FIELDS_BY_NAME.get(name);
    if (fields == null) {
      throw bad(
          "there is no fail point '"
              + name
              + "'; there are "
              + new TreeSet<>(FIELDS_BY_NAME.keySet()));
    }
    Armed before = armed.get(name);
    if (mode.isString() && mode.string().equals("off")) {
      armed.remove(name);
    } else {
      check(name, fields, data);
      armed.put(name, arm(mode, data.detached()));
    }
    if (name.equals(DROP_CONNECTIONS)) {
      Armed now = armed.get(name);
      network.cut(now == null ? Set.of() : hosts(now.data), now != null && isOneWay(now.data));
    }
    return before == null ? 0 : before.entered();
  }

  /** Turns all fail points off. */
  public void disarm() {
    armed.keySet().forEach(name -> configure(name, Value.of("off"), Doc.EMPTY));
  }

  private static void check(String name, Set<String> fields, Doc data) {
    FieldCursor field = data.fields();
    while (field.next()) {
      if (!fields.contains(field.name())) {
        throw bad("the fail point '" + name + "' does not know the field '" + field.name() + "'");
      }
    }
    if (name.equals(DROP_CONNECTIONS) && hosts(data).isEmpty()) {
      throw bad("the fail point '" + name + "' needs an array 'hosts' of 'host:port'");
    }
    if (name.equals(THROTTLE_APPLY)
        && !(data.get(OPS_PER_SECOND).isNumber()
            && Numbers.toDouble(data.get(OPS_PER_SECOND)) > 0)) {
      throw bad("the fail point '" + name + "' needs a number 'opsPerSecond' above 0");
    }
    if (name.equals(DELAY_REPLICATION) && !data.get(MILLIS).isNumber()) {
      throw bad("the fail point '" + name + "' needs a number 'millis'");
    }
    if (name.equals(FAIL_TASK) && !data.get("task").isNumber()) {
      throw bad("the fail point '" + name + "' needs a number 'task'");
    }
    if (fields.contains("failCommands") && !data.get("failCommands").isArray()) {
      throw bad("the fail point '" + name + "' needs an array 'failCommands'");
    }
    Value block = data.get("blockConnection");
    boolean blocks = block.type() == BsonTypes.BOOLEAN && block.bool();
    if (blocks && !data.get("blockTimeMS").isNumber()) {
      throw bad("with blockConnection the fail point '" + name + "' needs a number 'blockTimeMS'");
    }
    boolean coded = data.get("errorCode").isNumber();
    if (name.equals(FAIL_GET_MORE) && (!coded || errorOf(data) == null)) {
      throw bad("the fail point '" + name + "' needs an 'errorCode' this node knows");
    }
  }

  /** Sets what {@code dropConnections} calls. */
  public void onDropConnections(Cutter cutter) {
    network = cutter;
  }

  private static boolean isOneWay(Doc data) {
    Value oneWay = data.get(OUTGOING_ONLY);
    return oneWay.type() == BsonTypes.BOOLEAN && oneWay.bool();
  }

  private static Set<HostPort> hosts(Doc data) {
    Set<HostPort> hosts = new LinkedHashSet<>();
    if (data.get(HOSTS).isArray()) {
      FieldCursor host = data.get(HOSTS).doc().fields();
      while (host.next()) {
        if (host.value().isString()) {
          HostPort.parse(host.value().string()).ifPresent(hosts::add);
        }
      }
    }
    return hosts;
  }

  private static ErrorCode errorOf(Doc data) {
    return ErrorCode.of((int) Numbers.toLong(data.get("errorCode")));
  }

  private static TapdbException bad(String message) {
    return new TapdbException(ErrorCode.BAD_VALUE, message);
  }

  private static Armed arm(Value mode, Doc data) {
    if (mode.isString() && mode.string().equals("alwaysOn")) {
      return new Armed(data, 1, 0, Long.MAX_VALUE);
    }
    if (mode.isDocument()) {
      Doc fields = mode.doc();
      if (fields.get("times").isNumber()) {
        return new Armed(data, 1, 0, notNegative("times", fields));
      }
      if (fields.get("skip").isNumber()) {
        return new Armed(data, 1, notNegative("skip", fields), Long.MAX_VALUE);
      }
      if (fields.get("activationProbability").isNumber()) {
        double probability = Numbers.toDouble(fields.get("activationProbability"));
        if (!(probability >= 0 && probability <= 1)) {
          throw bad("'activationProbability' must be from 0 to 1, not " + probability);
        }
        return new Armed(data, probability, 0, Long.MAX_VALUE);
      }
    }
    throw bad(
        "the mode of a fail point is 'off', 'alwaysOn', {times: n}, {skip: n} or"
            + " {activationProbability: p}, not "
            + mode);
  }

  private static long notNegative(String field, Doc mode) {
    long number = Numbers.toLong(mode.get(field));
    if (number < 0) {
      throw bad("'" + field + "' must not be negative, not " + number);
    }
    return number;
  }

  /** Whether no fail point is on. */
  public boolean isQuiet() {
    return armed.isEmpty();
  }

  /**
   * The maximum number of oplog entries to apply in a second, {@link Double#POSITIVE_INFINITY} for
   * no limit.
   */
  public double applyRate() {
    Armed point = armed.isEmpty() ? null : armed.get(THROTTLE_APPLY);
    return point == null || !point.fires(random)
        ? Double.POSITIVE_INFINITY
        : Numbers.toDouble(point.data.get(OPS_PER_SECOND));
  }

  /** The age that an entry must have before this member replicates it; 0 for any. */
  public long replicationDelayMillis() {
    Armed point = armed.isEmpty() ? null : armed.get(DELAY_REPLICATION);
    return point == null || !point.fires(random) ? 0 : Numbers.toLong(point.data.get(MILLIS));
  }

  /** Whether this member tells the primary that it has nothing in a range that is compared. */
  public boolean comparesAsEmpty() {
    Armed point = armed.get(COMPARE_AS_EMPTY);
    return point != null && point.fires(random);
  }

  /** Fails a change in that task of the replication between clusters if its fail point is on. */
  public void failTask(long task) {
    Armed point = armed.isEmpty() ? null : armed.get(FAIL_TASK);
    if (point != null && Numbers.toLong(point.data.get("task")) == task && point.fires(random)) {
      throw new TapdbException(
          ErrorCode.OPERATION_FAILED, "Hit the fail point '" + FAIL_TASK + "'");
    }
  }

  /**
   * If its fail point is on for a command of these names, allocates without charging until the
   * operation is interrupted. Like real work, it keeps only a part of what it allocates.
   */
  public void leakMemory(Set<String> names, Operation operation) {
    Armed point = armed.isEmpty() ? null : armed.get(LEAK_MEMORY);
    if (point != null && isAmong(names, point.data.get("failCommands")) && point.fires(random)) {
      Map<Integer, byte[]> kept = new HashMap<>();
      for (int block = 0; ; block++) {
        operation.checkForInterrupt();
        kept.put(block % 8 == 0 ? kept.size() : 0, new byte[16 << 10]);
      }
    }
  }

  /** Fails a {@code getMore} if its fail point is on. */
  public void failGetMore() {
    Armed point = armed.get(FAIL_GET_MORE);
    if (point != null && point.fires(random)) {
      throw new TapdbException(errorOf(point.data), "Hit the fail point '" + FAIL_GET_MORE + "'");
    }
  }

  /**
   * The data of {@code failCommand} if it fires for a command, or null.
   *
   * @param names the command's name and its aliases
   * @param appName of the client
   * @param namespace the collection it is for, or an empty string
   */
  public Doc fireCommand(Set<String> names, String appName, String namespace) {
    Armed point = armed.get(FAIL_COMMAND);
    if (point == null
        || !isAmong(names, point.data.get("failCommands"))
        || !isFor(point.data, "appName", appName)
        || !isFor(point.data, "namespace", namespace)) {
      return null;
    }
    return point.fires(random) ? point.data : null;
  }

  private static boolean isAmong(Set<String> names, Value commands) {
    if (!commands.isArray()) {
      return false;
    }
    FieldCursor each = commands.doc().fields();
    while (each.next()) {
      if (each.value().isString() && names.contains(each.value().string())) {
        return true;
      }
    }
    return false;
  }

  private static boolean isFor(Doc data, String field, String given) {
    Value only = data.get(field);
    return !only.isString() || only.string().equals(given);
  }

  /** Whether the fail point for retryable writes acts before their commit, not after it. */
  public boolean failsBeforeCommit() {
    Armed point = armed.get(ON_RETRYABLE_WRITE);
    return point != null && point.data.get("failBeforeCommitExceptionCode").isNumber();
  }

  public boolean watchesRetryableWrites() {
    return armed.containsKey(ON_RETRYABLE_WRITE);
  }

  /** The data of the fail point for retryable writes if it fires, or null. */
  public Doc fireRetryableWrite() {
    Armed point = armed.get(ON_RETRYABLE_WRITE);
    return point != null && point.fires(random) ? point.data : null;
  }
}
