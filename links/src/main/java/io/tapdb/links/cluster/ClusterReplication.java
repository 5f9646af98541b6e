// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.cluster;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.cluster.LinkSteps;
import io.tapdb.engine.cluster.RoleSwitch;
import io.tapdb.engine.cluster.RoleSwitch.Sides;
import io.tapdb.links.feed.Feeds;
import io.tapdb.links.run.LinkDefinition;
import io.tapdb.links.run.LinkStatus;
import io.tapdb.links.run.Links;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.node.FeatureLevels;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.RunningOperation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** A node's part in the replication between clusters, as origin, replica or both. Thread-safe. */
public final class ClusterReplication {
  /** What needs the feature level, in messages. */
  public static final String FEATURE = "replicated databases";

  private static final int LOG_UNNEEDED = 60401;
  private static final int LOG_TAKEN_OVER = 60402;

  private final NodeData data;
  private final Membership member;
  private final Parameters parameters;
  private final FeatureLevels levels;
  private final NodeClock clock;
  private final NodeLog log;
  private final Feeds feeds;
  private final Links links;
  private final ClusterLinkFactory factory;
  private final LostWrites lostWrites;
  private final AtomicBoolean raisesLevel = new AtomicBoolean();
  private final Set<String> explained = new HashSet<>();
  private volatile String levelRefusal = "";

  /** The link to the origin that was named last; null if none has been. */
  private ClusterLink link;

  public ClusterReplication(
      NodeData data,
      Membership member,
      Parameters parameters,
      FeatureLevels levels,
      NodeClock clock,
      NodeLog log,
      Feeds feeds,
      Links links,
      ClusterLinkFactory factory,
      LostWrites lostWrites) {
    this.data = data;
    this.member = member;
    this.parameters = parameters;
    this.levels = levels;
    this.clock = clock;
    this.log = log;
    this.feeds = feeds;
    this.links = links;
    this.factory = factory;
    this.lostWrites = lostWrites;
  }

  /** Serves replicas and follows the origin from now on, as the parameters say. */
  public void start() {
    feeds.add(new ReplicaGate(data, member, parameters, clock, feeds.holds()));
    links.add(engine -> definitions());
    explainUnneeded();
    parameters.onChanged(this::explainUnneeded);
    parameters.onChanged(links::review);
  }

  private synchronized void explainUnneeded() {
    parameters
        .clusterReplication
        .unneeded()
        .forEach(
            (name, why) -> {
              if (explained.add(name)) {
                log.info(
                    NodeLog.Component.REPL,
                    LOG_UNNEEDED,
                    "A parameter is accepted but not needed",
                    new DocWriter().put("name", name).put("why", why));
              }
            });
  }

  /** What the parameters make of this node. */
  public Sides sides() {
    return parameters.clusterReplication.sides();
  }

  LostWrites lostWrites() {
    return lostWrites;
  }

  /** Whether it names an origin, though it has taken everything over. The data must be open. */
  boolean hasObsoleteLink() {
    return sides().replica()
        && new Takeovers(data.engine().databases().catalog().cluster().all())
            .leaveNothingToFollow(offers());
  }

  Feeds feeds() {
    return feeds;
  }

  /**
   * The reply of {@code clusterReplicationStatus}. The data must be open.
   *
   * @param tasks the most tasks in each list
   * @param seconds the time that the metrics cover; negative for all since the link began here
   */
  public DocWriter status(int tasks, long seconds) {
    return ClusterStatus.of(this, data, clock, tasks, seconds);
  }

  private List<LinkDefinition> definitions() {
    String address = parameters.clusterReplication.origin.get();
    return address.isEmpty() || !hasLevel() ? List.of() : List.of(linkTo(address));
  }

  private synchronized ClusterLink linkTo(String address) {
    if (link == null || !link.address().equals(address)) {
      link = factory.create(address);
    }
    return link;
  }

  synchronized OriginProgress progress() {
    return link == null ? new OriginProgress() : link.progress();
  }

  /** The databases that the origin offered when this member last asked. */
  synchronized List<DatabaseRole> offers() {
    return link == null || !sides().replica() ? List.of() : link.offers();
  }

  /** Whether all members can read what the link writes; a primary sees to it that they can. */
  private boolean hasLevel() {
    boolean leads = member.isInSet() ? member.view().isWritable() : member.formerSet().isEmpty();
    if (!leads || levels.isSettled(FeatureLevel.LINKS)) {
      return true;
    }
    if (raisesLevel.compareAndSet(false, true)) {
      levels.require(
          FeatureLevel.LINKS,
          FEATURE,
          new RunningOperation(
              0,
              new Connection(Connection.UNNUMBERED, "cluster replication"),
              "admin",
              Doc.EMPTY,
              clock),
          () -> {
            raisesLevel.set(false);
            links.review();
          },
          refusal -> {
            levelRefusal = ": " + refusal.getMessage();
            raisesLevel.set(false);
          });
    }
    return false;
  }

  /**
   * The link of this replica. The data must be open.
   *
   * @throws TapdbException if this node is no replica, or the link cannot begin yet
   */
  public LinkStatus link() {
    if (!sides().replica()) {
      throw Sides.notEnabled(Sides.OF_REPLICA);
    }
    LinkStatus status = links.status(LinkSteps.LINK);
    if (status == null) {
      throw new TapdbException(
          ErrorCode.TEMPORARILY_UNAVAILABLE, "the replication has not begun yet" + levelRefusal);
    }
    return status;
  }

  /** The reply of a takeover: the databases, and the moment of the origin that they reach. */
  public DocWriter describe(RoleSwitch.Outcome outcome) {
    DocWriter reply = new DocWriter().openArray("takenOver");
    outcome.takenOver().forEach(role -> reply.add(role.database()));
    reply.close().openArray("outdated");
    outcome.takenOver().stream()
        .filter(role -> role.kind() == DatabaseRole.Kind.HELD)
        .forEach(role -> reply.add(role.database()));
    reply.close().openArray("incomplete");
    outcome.incomplete().forEach(collection -> reply.add(collection.toString()));
    reply.close();
    if (outcome.link() != null) {
      progress().write(outcome.link(), reply);
    }
    Doc fields = reply.build();
    if (!outcome.takenOver().isEmpty()) {
      log.warn(
          NodeLog.Component.REPL,
          LOG_TAKEN_OVER,
          "This cluster has taken over databases from its origin",
          new DocWriter().copyAll(fields));
    }
    return new DocWriter().copyAll(fields);
  }
}
