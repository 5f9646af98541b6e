// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.migrate.move.Route;
import io.tapdb.tools.migrate.side.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What a MongoDB cannot follow, or only slowly. */
final class MongoLimits {
  private MongoLimits() {}

  /** The warnings that are due before the switch of a move with a way back. */
  static List<String> ofWayBack(Route forward) {
    Server old = forward.origin().server();
    if (old.isTapdb()) {
      return List.of();
    }
    // the way back also carries the databases that only the new cluster has
    List<CollectionDefinition> definitions = new ArrayList<>(forward.atOrigin().all());
    if (forward.target() != null) {
      definitions.addAll(forward.atTarget().all());
    }
    return ofWayBack(old, definitions);
  }

  static List<String> ofWayBack(Server old, List<CollectionDefinition> definitions) {
    Set<String> lines = new TreeSet<>();
    for (CollectionDefinition each : definitions) {
      refusal(old, each)
          .map(reason -> "it will not follow: " + reason)
          .or(() -> cost(old, each))
          .ifPresent(line -> lines.add(each.name() + ": on the way back, " + line));
    }
    List<String> all = new ArrayList<>(lines);
    if (old.major() < 8) {
      all.add(
          "the way back cannot carry definitions that need a later version than "
              + old
              + "; tapdb migrate status will name them");
    }
    return all;
  }

  /** Why a MongoDB cannot have a collection, as far as its version tells. */
  static Optional<String> refusal(Server mongo, CollectionDefinition definition) {
    if ((definition.isSeries() && mongo.major() < 5)
        || (definition.options().has("clusteredIndex") && mongo.major() < 6)) {
      return Optional.of(mongo + " has no collections of this kind");
    }
    return definition.isSeries() && definition.options().has("validator")
        ? Optional.of("MongoDB has no validators for time series")
        : Optional.empty();
  }

  /** What makes a collection costly for a MongoDB to follow. */
  static Optional<String> cost(Server mongo, CollectionDefinition definition) {
    return definition.isSeries() && !mongo.deletesMeasurements()
        ? Optional.of(
            mongo
                + " cannot delete single measurements, so each expiry, update or delete rewrites their buckets; that is slow, and the login must be allowed to write "
                + definition.buckets())
        : Optional.empty();
  }
}
