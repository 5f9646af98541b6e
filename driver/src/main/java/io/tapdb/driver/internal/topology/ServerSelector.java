// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.topology;

import io.tapdb.driver.TapReadPreference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Selects the servers that match a read preference: a pure function of the topology description.
 */
record ServerSelector(
    TopologyDescription known, TapReadPreference preference, long heartbeatMillis) {
  /** The matching servers within the latency threshold. */
  static List<ServerDescription> of(
      TopologyDescription known, TapReadPreference preference, TopologySettings.Times times) {
    ServerSelector choice = new ServerSelector(known, preference, times.heartbeatMillis());
    return near(choice.fitting(), TimeUnit.MILLISECONDS.toNanos(times.thresholdMillis()));
  }

  private List<ServerDescription> fitting() {
    return switch (known.type()) {
      case UNKNOWN -> List.of();
      case SINGLE -> known.servers().values().stream().filter(ServerDescription::isKnown).toList();
      case SET_WITHOUT_PRIMARY, SET_WITH_PRIMARY -> members();
    };
  }

  private List<ServerDescription> members() {
    List<ServerDescription> primary = of(ServerType.PRIMARY);
    return switch (preference.mode()) {
      case "primary" -> primary;
      case "primaryPreferred" -> primary.isEmpty() ? fit(of(ServerType.SECONDARY)) : primary;
      case "secondary" -> fit(of(ServerType.SECONDARY));
      case "secondaryPreferred" -> {
        List<ServerDescription> secondaries = fit(of(ServerType.SECONDARY));
        yield secondaries.isEmpty() ? primary : secondaries;
      }
      case "nearest" -> {
        List<ServerDescription> all = new ArrayList<>(primary);
        all.addAll(of(ServerType.SECONDARY));
        yield fit(all);
      }
      default -> throw new IllegalStateException("an unknown mode: " + preference.mode());
    };
  }

  private List<ServerDescription> of(ServerType type) {
    return known.servers().values().stream().filter(server -> server.type() == type).toList();
  }

  /** The servers that are fresh enough and match the first tag set that any of them matches. */
  private List<ServerDescription> fit(List<ServerDescription> candidates) {
    List<ServerDescription> fresh = fresh(candidates);
    if (preference.tagSets().isEmpty()) {
      return fresh;
    }
    for (Map<String, String> tags : preference.tagSets()) {
      List<ServerDescription> tagged =
          fresh.stream()
              .filter(one -> one.membership().tags().entrySet().containsAll(tags.entrySet()))
              .toList();
      if (!tagged.isEmpty()) {
        return tagged;
      }
    }
    return List.of();
  }

  private List<ServerDescription> fresh(List<ServerDescription> candidates) {
    if (preference.maxStalenessSeconds() < 0) {
      return candidates;
    }
    long max = TimeUnit.SECONDS.toMillis(preference.maxStalenessSeconds());
    return candidates.stream().filter(one -> stalenessMillis(one) <= max).toList();
  }

  /**
   * Estimates the staleness of a secondary, as MongoDB's drivers do: its lag behind the primary,
   * both as of their last report; without a primary, its lag behind the most recent secondary. In
   * either case one heartbeat interval is added for writes since its last report.
   */
  private long stalenessMillis(ServerDescription server) {
    ServerDescription primary = known.primary();
    if (server.type() == ServerType.PRIMARY || lastWrite(server) < 0) {
      return 0;
    }
    if (primary != null) {
      return lastWrite(primary) < 0 ? 0 : age(server) - age(primary) + heartbeatMillis;
    }
    long newest = lastWrite(server);
    for (ServerDescription other : of(ServerType.SECONDARY)) {
      newest = Math.max(newest, lastWrite(other));
    }
    return newest - lastWrite(server) + heartbeatMillis;
  }

  private static long age(ServerDescription server) {
    return server.receivedMillis() - lastWrite(server);
  }

  private static long lastWrite(ServerDescription server) {
    return server.hello().lastWriteMillis();
  }

  private static List<ServerDescription> near(List<ServerDescription> all, long thresholdNanos) {
    long min = Long.MAX_VALUE;
    for (ServerDescription server : all) {
      min = Math.min(min, server.roundTripNanos());
    }
    long nearest = min;
    return all.stream()
        .filter(server -> server.roundTripNanos() - nearest <= thresholdNanos)
        .toList();
  }
}
