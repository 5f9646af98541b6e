// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.link;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.follow.LinkTarget;
import io.tapdb.engine.link.CollectionLink;
import io.tapdb.engine.link.LinkKind;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkState;
import io.tapdb.replica.feed.FeedCollection;
import io.tapdb.replica.feed.FeedMessage;
import io.tapdb.replica.feed.FeedPosition;
import io.tapdb.replica.feed.FeedRequest;
import io.tapdb.replica.feed.FeedSource;
import io.tapdb.replica.feed.FeedStart;
import io.tapdb.replica.feed.FeedSubject;
import io.tapdb.replica.feed.Feeds;
import io.tapdb.replica.feed.OriginAddress;
import java.util.List;

/** A mirror or a source, as the options of its target declare it. */
final class DeclaredLink implements LinkDefinition {
  private static final String SUCCESSOR = "successor";

  private final CollectionLink link;
  private final LinkTarget target;
  private final LinkHost host;

  private DeclaredLink(CollectionLink link, LinkHost host) {
    this.host = host;
    this.link = link;
    this.target = LinkTarget.of(link);
  }

  static List<LinkDefinition> all(LinkHost host) {
    return host.node().engine().links().declared().stream()
        .<LinkDefinition>map(link -> new DeclaredLink(link, host))
        .toList();
  }

  private boolean isMirror() {
    return link.kind() == LinkKind.MIRROR;
  }

  @Override
  public LinkTarget target() {
    return target;
  }

  @Override
  public LinkLabel label() {
    return new LinkLabel(
        isMirror() ? "Mirror" : "Source",
        link.target().toString(),
        link.from().address(),
        link.filter());
  }

  @Override
  public FeedSource connect(Feeds feeds) {
    return isRemote() ? feeds.connect(OriginAddress.parse(link.from().toString())) : feeds.here();
  }

  @Override
  public boolean isRemote() {
    return link.from().isRemote();
  }

  @Override
  public FeedRequest request(LinkRow row, FeedPosition position) {
    Namespace origin = link.from().namespace();
    return FeedRequest.of(
        isMirror()
            ? FeedSubject.OneCollection.mirror(origin, link.filter(), start())
            : FeedSubject.OneCollection.source(origin, link.filter(), start()),
        position);
  }

  private FeedStart start() {
    Value start = link.start();
    if (start.isMissing()) {
      return FeedStart.ALL;
    }
    if (start.isDocument()) {
      return FeedStart.afterRecord(Numbers.toLong(start.doc().get("after")));
    }
    return start.isString() ? FeedStart.NOW : FeedStart.since(start.int64());
  }

  @Override
  public Next beforeRound(LinkRow row, FeedMessage round) {
    return Upstream.includes(round, link.targetUuid(), host.identity())
        ? new Next.Stop(Upstream.cycle(link.target(), link.from()))
        : Next.PROCEED;
  }

  @Override
  public String waitsFor(FeedMessage round) {
    if (round.position().collection() == null) {
      boolean startsAtTime = start().kind() == FeedStart.Kind.SINCE;
      return link.from().namespace()
          + (startsAtTime
              ? " does not exist, or the time in 'start' has not come"
              : " does not exist");
    }
    return round.definitions().dropped() ? link.from().namespace() + " has been dropped" : "";
  }

  @Override
  public Next afterRound(LinkRow row, FeedMessage round) {
    if (round.definitions().dropped() && round.collection() != null) {
      return replaced(row, round.collection());
    }
    if (!isRemote()) {
      return Next.PROCEED;
    }
    Value upstream = Upstream.of(round);
    return upstream.sameBytes(row.notes().get(Upstream.NOTE))
        ? Next.PROCEED
        : new Next.Edit(stored -> LinkNotes.with(stored, Upstream.NOTE, upstream));
  }

  /** A mirror would have to empty itself for a new origin, which only a user may decide. */
  private Next replaced(LinkRow row, FeedCollection successor) {
    if (!isMirror()) {
      return new Next.Edit(stored -> stored.following(successor.uuid()));
    }
    Value uuid = CollectionEntry.valueOf(successor.uuid());
    if (!uuid.sameBytes(row.notes().get(SUCCESSOR))) {
      return new Next.Edit(stored -> LinkNotes.with(stored, SUCCESSOR, uuid));
    }
    return new Next.Stop(
        new TapdbException(
            ErrorCode.COLLECTION_UUID_MISMATCH,
            link.from().namespace()
                + " was dropped and created again; startReplication replaces the documents of "
                + link.target()
                + " with those of the new collection"));
  }

  @Override
  public LinkRow started(LinkRow row) {
    Value successor = row.notes().get(SUCCESSOR);
    return successor.isMissing() || row.state() != LinkState.STOPPED
        ? row
        : LinkNotes.with(row, SUCCESSOR, Value.MISSING)
            .following(CollectionEntry.uuidOf(successor));
  }

  /** What the origin's retention has removed stays in a mirror, and looks the same as a delete. */
  @Override
  public boolean removesOthers(LinkRow row, FeedMessage round) {
    FeedCollection origin = round.collection();
    return !row.comparing() || (origin != null && !origin.hasRetention());
  }

  /** The id covers the filter and the start. */
  private List<Object> identity() {
    return List.of(target, link.target(), link.from());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof DeclaredLink declared && identity().equals(declared.identity());
  }

  @Override
  public int hashCode() {
    return target.id().hashCode();
  }
}
