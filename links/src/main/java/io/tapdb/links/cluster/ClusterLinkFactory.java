// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.cluster;

import io.tapdb.links.feed.Feeds;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.parameter.FailPoints;

/** Creates the link of a replica, anew for each origin that it is told to follow. */
public final class ClusterLinkFactory {
  private final NodeData data;
  private final Membership member;
  private final Feeds feeds;
  private final FailPoints failPoints;
  private final OwnBuilds builds;
  private final DisplacedDocuments displaced;
  private final ReplicaLevels levels;
  private final LostWrites lostWrites;

  public ClusterLinkFactory(
      NodeData data,
      Membership member,
      Feeds feeds,
      FailPoints failPoints,
      OwnBuilds builds,
      DisplacedDocuments displaced,
      ReplicaLevels levels,
      LostWrites lostWrites) {
    this.data = data;
    this.member = member;
    this.feeds = feeds;
    this.failPoints = failPoints;
    this.builds = builds;
    this.displaced = displaced;
    this.levels = levels;
    this.lostWrites = lostWrites;
  }

  ClusterLink create(String address) {
    CatalogRounds catalogs = new CatalogRounds(data, member, builds, displaced, levels);
    OriginDefinitions definitions =
        new OriginDefinitions(data, failPoints, builds, displaced, catalogs);
    return new ClusterLink(data, feeds, address, displaced, catalogs, definitions, lostWrites);
  }
}
