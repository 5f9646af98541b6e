// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import static io.tapdb.document.TimestampOrder.later;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.Engine;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.oplog.EntriesDroppedException;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.data.NodeData;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Builds the batch with which the origin answers one request of a feed: the entries after the
 * position of the request, then the next documents as of the last of these entries. Runs inside
 * {@link NodeData#use}, and keeps nothing open.
 */
final class FeedBatchBuilder {
  private final FeedContext context;
  private final Feeds feeds;
  private final FeedRequest request;
  private final Feed.Caller caller;
  private final Engine engine;
  private final FeedOrigin origin;
  private FeedPosition position;
  private Selection selection = Selection.ALL;
  private boolean shouldRetry;

  FeedBatchBuilder(FeedContext context, Feeds feeds, FeedRequest request, Feed.Caller caller) {
    this.context = context;
    this.feeds = feeds;
    this.request = request;
    this.caller = caller;
    this.engine = context.data().engine();
    this.origin = context.origin(caller.operation().connection().serverName());
    this.position = request.position();
  }

  /** Whether a new builder may find more without waiting for another entry to become stable. */
  boolean shouldRetry() {
    return shouldRetry;
  }

  /** The batch as a message; null if this member cannot build it yet. To be called once. */
  FeedMessage build() throws IOException {
    feeds.gates().forEach(gate -> gate.admit(request, caller.user()));
    if (!hasPosition()) {
      return null;
    }
    long stable = origin.committed().timestamp();
    try (ReadView latest = engine.states().near(stable)) {
      // the two differ for a moment around a flush, or before an entry is published
      shouldRetry = latest.timestamp() != stable;
      return shouldRetry ? null : build(latest);
    } catch (EntriesDroppedException dropped) {
      throw historyLost();
    }
  }

  /** Whether this member has come as far as the reader, by the same history. */
  private boolean hasPosition() throws IOException {
    Oplog log = context.data().history();
    OpTime after = position.after();
    if (!request.continues()) {
      return true;
    }
    if (Long.compareUnsigned(after.timestamp(), origin.committed().timestamp()) > 0) {
      if (context.member().isInSet()) {
        return false;
      }
      throw historyLost();
    }
    if (!log.has(after)) {
      throw historyLost();
    }
    return true;
  }

  private TapdbException historyLost() {
    return new TapdbException(
        ErrorCode.CHANGE_STREAM_HISTORY_LOST,
        "the origin's oplog does not have the entry " + position.after() + " any more");
  }

  private FeedMessage build(ReadView latest) throws IOException {
    if (!request.continues()) {
      begin(latest);
    }
    CollectionEntry followed = followed(latest);
    Collation collation = followed == null ? Collation.SIMPLE : followed.collation();
    selection = Selection.of(request.subject(), collation, engine.reads(), caller.operation());
    EntryFilter entryFilter = entryFilter(latest);
    LogPart log = new LogPart(position.after(), entryFilter, caller.operation());
    log.read(
        context.tail(), origin.committed(), quietAfter(followed, latest), context.roundDocuments());
    shouldRetry = log.hasReadMuch();
    position =
        new FeedPosition(log.last(), position.collection(), position.floor(), position.copied());
    if (log.last().timestamp() == latest.timestamp()) {
      return message(log, entryFilter, latest, true);
    }
    // documents are read as of the last entry that is sent, not as of the commit point
    boolean needsState = copies() || request.definitions();
    try (ReadView then = needsState ? engine.states().at(log.last().timestamp()) : null) {
      return message(log, entryFilter, then == null ? latest : then, then != null);
    }
  }

  /** The last entry that can concern the reader, so that it need not read those of all others. */
  private long quietAfter(CollectionEntry followed, ReadView latest) {
    // the oplog has changes of a collection in memory that a restart has taken from its totals
    if (followed == null
        || followed.isInMemory()
        || request.subject() instanceof FeedSubject.Databases) {
      return latest.timestamp();
    }
    return later(followed.version(), latest.snapshot().totals(followed.recordTable()).changed());
  }

  /** Sets the position of a reader that begins at the commit point. */
  private void begin(ReadView latest) throws IOException {
    UUID collection = position.collection();
    long floor = position.floor();
    if (collection == null && request.subject() instanceof FeedSubject.OneCollection one) {
      latest.catalog().refuseView(one.namespace());
      CollectionEntry found = latest.find(one.namespace());
      if (found != null && one.start().hasCome(context.ports().clock().millis())) {
        collection = found.uuid();
        floor =
            new StartRecordIds(context.tail(), latest, found)
                .of(one.start(), !position.after().equals(OpTime.NULL));
      }
    }
    position = new FeedPosition(origin.committed(), collection, floor, position.copied());
  }

  /** The collection of the position; null if it is not there, or none of the subject's. */
  private CollectionEntry followed(ReadView view) {
    UUID uuid = position.collection();
    CollectionEntry found = uuid == null ? null : view.catalog().find(uuid);
    if (found == null) {
      return null;
    }
    if (request.subject() instanceof FeedSubject.Databases databases) {
      return databases.names().contains(found.namespace().database()) ? found : null;
    }
    caller.privileges().accept(found.namespace());
    return found;
  }

  private EntryFilter entryFilter(ReadView latest) {
    return switch (request.subject()) {
      case FeedSubject.Databases databases -> new DatabaseFilter(databases, position);
      case FeedSubject.OneCollection one ->
          new CollectionFilter(
              one,
              position,
              selection,
              new Versions(engine.states(), latest, position.collection()),
              caller.privileges());
    };
  }

  private boolean copies() {
    return position.collection() != null
        && !position.isCopied()
        && request.copy() != FeedRequest.Copy.NOTHING;
  }

  /**
   * Completes the message.
   *
   * @param exact whether the view is the state after the last entry that was read
   */
  private FeedMessage message(LogPart log, EntryFilter entryFilter, ReadView view, boolean exact)
      throws IOException {
    CollectionEntry followed = followed(view);
    FeedRange range = null;
    if (exact && followed != null && copies() && log.leavesRoom()) {
      range =
          new CopyPart(view, followed, selection, caller.operation())
              .after(
                  Math.max(position.copied(), position.floor()),
                  context.roundDocuments(),
                  request.copy());
    }
    DocWriter about = new DocWriter(64);
    feeds.gates().forEach(gate -> gate.describe(request, view, about));
    FeedPosition reached = range == null ? position : position.withCopied(range.upTo());
    FeedMessage.Definitions definitions = definitions(view, followed, exact);
    if (request.subject() instanceof FeedSubject.OneCollection one
        && !definitions.collections().isEmpty()) {
      describe(one, followed == null ? view.find(one.namespace()) : followed, view, about);
      if (followed != null && reached.isCopied() && one.deletes() == FeedSubject.Deletes.ALL) {
        CopiedReader.write(feeds.readers().copied(followed, view), about);
      }
    }
    return new FeedMessage(
        origin,
        reached,
        log.entries(),
        range,
        log.passed(),
        entryFilter.exactFrom(),
        definitions,
        about.build());
  }

  /** Adds what a link needs to tell which documents of a collection it has seen or left out. */
  private void describe(
      FeedSubject.OneCollection one, CollectionEntry collection, ReadView view, DocWriter about)
      throws IOException {
    feeds.lineages().of(collection.uuid(), caller.operation()).write(about);
    FeedPosition asked = request.position();
    boolean beginsAgain =
        asked.collection() != null
            && asked.after().equals(OpTime.NULL)
            && request.copy() != FeedRequest.Copy.NOTHING;
    if (one.start().kind() == FeedStart.Kind.SINCE
        && (beginsAgain || !collection.uuid().equals(position.collection()))) {
      about.put(
          FeedMessage.FLOOR_BY_TIME,
          new StartRecordIds(context.tail(), view, collection).of(one.start(), true));
    }
  }

  private FeedMessage.Definitions definitions(
      ReadView view, CollectionEntry followed, boolean exact) {
    boolean dropped = exact && followed == null && position.collection() != null;
    List<CollectionEntry> collections = new ArrayList<>();
    List<Doc> views = new ArrayList<>();
    if (exact
        && request.definitions()
        && request.subject() instanceof FeedSubject.Databases databases) {
      for (String name : databases.names()) {
        collections.addAll(view.catalog().inDatabase(name));
        view.catalog().viewsIn(name).forEach(each -> views.add(each.definition()));
      }
    } else if (followed != null) {
      collections.add(followed);
    } else if (dropped && request.subject() instanceof FeedSubject.OneCollection one) {
      Optional.ofNullable(view.find(one.namespace())).ifPresent(collections::add);
    }
    return new FeedMessage.Definitions(
        collections.stream().map(each -> FeedCollection.of(each, view)).toList(), views, dropped);
  }
}
