// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.cluster;

import io.tapdb.replica.auth.access.AccessControl;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.node.FeatureLevels;
import io.tapdb.replica.port.NodeClock;
import java.util.function.BooleanSupplier;

/** Creates a {@link ReplicaLevel} for each kind of definition that needs a feature level. */
public final class ReplicaLevels {
  private final FeatureLevels levels;
  private final AccessControl access;
  private final NodeClock clock;

  public ReplicaLevels(FeatureLevels levels, AccessControl access, NodeClock clock) {
    this.levels = levels;
    this.access = access;
    this.clock = clock;
  }

  /** The level at which a replica can store that a link has an author at the origin. */
  ReplicaLevel ofAuthors(Runnable wantCatalog) {
    BooleanSupplier isWanted =
        () -> access.isEnforced() || levels.current() >= FeatureLevel.AUTHORS;
    return new ReplicaLevel(
        FeatureLevel.AUTHORS, "authors of links", isWanted, levels, clock, wantCatalog);
  }

  ReplicaLevel ofDictionaries(Runnable wantCatalog) {
    return new ReplicaLevel(
        FeatureLevel.DICTIONARIES,
        "analyzers with dictionaries",
        () -> true,
        levels,
        clock,
        wantCatalog);
  }

  ReplicaLevel ofSearchIndexes(Runnable wantCatalog) {
    return new ReplicaLevel(
        FeatureLevel.SEARCH_INDEXES, "search indexes", () -> true, levels, clock, wantCatalog);
  }
}
