// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.parameter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.engine.cluster.RoleSwitch.Sides;
import io.tapdb.engine.link.OriginName;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/** The parameters of the replication between clusters. Thread-safe. */
public final class ClusterReplicationSettings {
  private static final int MAX_REPLICAS = 100;

  /** The most replicas that this set serves; 0 if it is no origin. */
  public final Parameter<Long> replicas = Parameter.number(Sides.OF_ORIGIN, 0, 0, MAX_REPLICAS);

  /** The origin of this set: hosts, or a connection string. Empty if it is no replica. */
  public final Parameter<String> origin =
      text(Sides.OF_REPLICA, ClusterReplicationSettings::checkAddress);

  private final Map<String, String> unneeded = new ConcurrentSkipListMap<>();
  private final Parameter<String> mode =
      unneeded(
          text("clusterReplicationMode", ClusterReplicationSettings::checkMode),
          "the role follows from " + Sides.OF_ORIGIN + " and " + Sides.OF_REPLICA);
  private final Parameter<String> workDir =
      unneeded(text("clusterReplicationWorkDir", any -> {}), "the oplog is the queue of tasks");
  private final Parameter<Boolean> syncPersistence =
      unneeded(
          Parameter.flag("clusterReplicationSyncPersistence", true, true),
          "only what a majority has on disk is sent");

  ClusterReplicationSettings() {}

  private <T> Parameter<T> unneeded(Parameter<T> parameter, String why) {
    return parameter.onSet(value -> unneeded.put(parameter.name(), why));
  }

  /** The parameters that have been set although they have no effect, each with the reason. */
  public Map<String, String> unneeded() {
    return Collections.unmodifiableMap(unneeded);
  }

  List<Parameter<?>> all() {
    return List.of(replicas, origin, mode, workDir, syncPersistence);
  }

  /** What these parameters make of the set. */
  public Sides sides() {
    return new Sides(replicas.get() > 0, !origin.get().isEmpty());
  }

  private static Parameter<String> text(String name, Consumer<String> check) {
    return new Parameter<>(
        name,
        "",
        true,
        given -> {
          if (!given.isString()) {
            throw new TapdbException(ErrorCode.BAD_VALUE, "must be a string, not " + given);
          }
          if (!given.string().isEmpty()) {
            check.accept(given.string());
          }
          return given.string();
        },
        Value::of);
  }

  private static void checkAddress(String address) {
    if (address.contains("@") || OriginName.hasPassword(address)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "must not contain a user or a password; set clusterReplicationExecutionUsername");
    }
    String hosts = address.replaceFirst("^tapdb://", "").replaceFirst("/?(\\?.*)?$", "");
    for (String host : hosts.split(",", -1)) {
      if (HostPort.parse(host.strip()).isEmpty()) {
        throw new TapdbException(
            ErrorCode.BAD_VALUE,
            "must be HOST:PORT,… or a tapdb:// URI without a database, not '" + address + "'");
      }
    }
  }

  private static void checkMode(String mode) {
    if (!mode.equals("master") && !mode.equals("slave")) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "must be master or slave, not '" + mode + "'");
    }
  }
}
