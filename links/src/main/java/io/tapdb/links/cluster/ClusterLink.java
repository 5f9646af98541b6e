// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.cluster;

import static io.tapdb.engine.catalog.DatabaseRole.Kind.FOLLOWED;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.cluster.LinkSteps;
import io.tapdb.engine.follow.LinkTarget;
import io.tapdb.engine.follow.OriginBatch;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkState;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.links.feed.FeedMessage;
import io.tapdb.links.feed.FeedPosition;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.links.feed.FeedSource;
import io.tapdb.links.feed.FeedSubject;
import io.tapdb.links.feed.Feeds;
import io.tapdb.links.feed.OriginAddress;
import io.tapdb.links.run.LinkDefinition;
import io.tapdb.links.run.LinkLabel;
import io.tapdb.links.run.LinkNotes;
import io.tapdb.links.run.LinkStatus;
import io.tapdb.links.run.Next;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData;
import java.util.List;

/**
 * The link of a replica to its origin. It takes the entries of all followed databases in their
 * order. In between it aligns the catalog with the origin's whenever that may have something new
 * ({@link CatalogRounds}), and copies or compares one collection after another ({@link CopyOrder}).
 */
final class ClusterLink implements LinkDefinition {
  /** What reports show in place of a target collection. */
  static final String TARGET = "(databases)";

  /** In the notes of the row: the set to whose oplog the position belongs. */
  private static final String ORIGIN = "originSet";

  private static final long REFUSED_MILLIS = 1000;

  private final NodeData data;
  private final Feeds feeds;
  private final String address;
  private final DisplacedDocuments displaced;
  private final CatalogRounds catalogs;
  private final OriginDefinitions definitions;
  private final LostWrites lostWrites;
  private final LinkTarget target;
  private final OriginProgress progress = new OriginProgress();

  ClusterLink(
      NodeData data,
      Feeds feeds,
      String address,
      DisplacedDocuments displaced,
      CatalogRounds catalogs,
      OriginDefinitions definitions,
      LostWrites lostWrites) {
    this.data = data;
    this.feeds = feeds;
    this.address = address;
    this.displaced = displaced;
    this.catalogs = catalogs;
    this.definitions = definitions;
    this.lostWrites = lostWrites;
    this.target = LinkTarget.cluster(LinkSteps.LINK, definitions);
  }

  String address() {
    return address;
  }

  OriginProgress progress() {
    return progress;
  }

  List<DatabaseRole> offers() {
    return catalogs.offers();
  }

  @Override
  public LinkTarget target() {
    return target;
  }

  @Override
  public LinkLabel label() {
    return new LinkLabel(LinkLabel.CLUSTER, TARGET, address, Doc.EMPTY);
  }

  @Override
  public FeedSource connect() {
    return feeds.connect(OriginAddress.parse(address));
  }

  @Override
  public boolean isRemote() {
    return true;
  }

  @Override
  public FeedRequest request(LinkRow row, FeedPosition position) {
    List<String> followed =
        catalog().cluster().all(FOLLOWED).stream().map(DatabaseRole::database).toList();
    FeedRequest request = FeedRequest.of(new FeedSubject.Databases(followed, true), position);
    boolean aligns = row.state() == LinkState.ENABLED && catalogs.isWanted();
    return aligns ? request.withDefinitions() : request;
  }

  @Override
  public Next beforeAsking(LinkRow row) {
    Next next = displaced.saveUnsentWrites(row);
    if (next instanceof Next.Proceed) {
      next = copyOrder(row);
    }
    if (next instanceof Next.Proceed) {
      next = catalogs.beforeAsking(row);
    }
    return next;
  }

  private Next copyOrder(LinkRow row) {
    try (ReadView view = data.engine().links().readView(row.id(), ReadAt.NEWEST)) {
      return CopyOrder.next(row, view);
    }
  }

  @Override
  public Next beforeRound(LinkRow row, FeedMessage round) {
    String setId = round.origin().setId();
    if (!setId.isEmpty() && setId.equals(feeds.origin().setId())) {
      return new Next.Wait(REFUSED_MILLIS, address + " is this set itself");
    }
    Value origin = Value.of(setId.isEmpty() ? address : setId);
    if (!origin.sameBytes(row.notes().get(ORIGIN))) {
      // two sets can have entries with the same optime
      boolean isNew = row.position().at().equals(OpTime.NULL);
      return new Next.Write(
          LinkSteps.diverge(
              row, LinkNotes.with(isNew ? row : rowForComparison(row), ORIGIN, origin)));
    }
    if (row.notes().has(FormerPosition.FIELD)) {
      LinkRow answered = LinkNotes.with(row, FormerPosition.FIELD, Value.MISSING);
      return new Next.Write(
          FormerPosition.isConfirmed(round)
              ? LinkSteps.replace(row, answered)
              : LinkSteps.diverge(row, answered));
    }
    progress.originReached(round.origin().committed());
    return Next.PROCEED;
  }

  @Override
  public Next beforeTask(LinkRow row, OriginBatch batch) {
    return definitions.beforeTask(row, batch);
  }

  @Override
  public Next afterRound(LinkRow row, FeedMessage round) {
    definitions.resumeBuilds();
    catalogs.catchUpLevels();
    progress.applied(row, round.position().after());
    boolean aligns = catalogs.afterRound(row, round);
    // the next entries of a collection whose copy has ended would not be taken yet
    return aligns || CopyOrder.hasToTurn(row, catalog()) ? Next.AGAIN : Next.PROCEED;
  }

  @Override
  public Next refused(LinkRow row, TapdbException why) {
    return why.code() == ErrorCode.NO_REPLICATION_ENABLED
        ? Next.waitAndRetry(why)
        : LinkDefinition.super.refused(row, why);
  }

  @Override
  public LinkRow rowForComparison(LinkRow row) {
    return CopyOrder.comparingAll(row);
  }

  @Override
  public boolean isCompared(LinkRow row) {
    return !CopyOrder.comparesAll(row);
  }

  @Override
  public LinkRow rowForStart(LinkRow row) {
    return CatalogRounds.restarted(row);
  }

  @Override
  public Doc note(LinkStatus status) {
    if (status.lag() != null) {
      progress.originReached(status.lag().originCommitted());
    }
    return ReplicaNote.of(
        status,
        feeds.origin().members(),
        takeovers().own(),
        lostWrites.recentTotal(catalog().cluster()));
  }

  @Override
  public boolean isObsolete() {
    return takeovers().leaveNothingToFollow(offers());
  }

  private Takeovers takeovers() {
    return new Takeovers(catalog().cluster().all());
  }

  private Catalog catalog() {
    return data.engine().databases().catalog();
  }
}
