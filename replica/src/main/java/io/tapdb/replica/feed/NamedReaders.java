// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.feed;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.Reads;
import io.tapdb.engine.modify.DocumentEdit;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.watch.ChangeStream;
import io.tapdb.replica.watch.ChangeStreams;
import io.tapdb.replica.watch.ResumeToken;
import io.tapdb.replica.watch.StreamRequest;
import java.io.IOException;
import java.util.function.Function;

/**
 * Keeps the places of {@link NamedReader}s. Only a primary can, and all methods run inside {@link
 * NodeData#use}. Thread-safe.
 */
public final class NamedReaders {
  private final FeedParts parts;
  private final FeedHolds holds;

  NamedReaders(FeedParts parts, FeedHolds holds) {
    this.parts = parts;
    this.holds = holds;
  }

  /** Refuses unless this member is the primary, with an error after which drivers resume. */
  public void requirePrimary() {
    if (!parts.member().view().isWritable()) {
      throw new TapdbException(
          ErrorCode.NOT_WRITABLE_PRIMARY,
          "not primary; a named reader runs on the primary, which stores its place");
    }
  }

  /**
   * Finds the place of a reader, or creates the reader.
   *
   * @param start where a new reader begins; null for the next change
   */
  public void register(
      NamedReader reader, ResumeToken start, Operation operation, WriteListener<ResumeToken> then) {
    edit(
        operation,
        edit -> {
          ResumeToken stored = reader.placeIn(edit.stored());
          if (stored != null) {
            return stored;
          }
          if (holds.readers().size() >= FeedHolds.MOST_READERS) {
            throw new TapdbException(
                ErrorCode.RESOURCE_EXHAUSTED,
                "there are " + FeedHolds.MOST_READERS + " readers already; see config.feeds");
          }
          ResumeToken place = start == null ? ResumeToken.behind(edit.stored().timestamp()) : start;
          put(edit, reader, place);
          return place;
        },
        then);
  }

  /** Moves a reader forward to a place; it stays where it is if it has passed that already. */
  public void acknowledge(
      NamedReader reader, ResumeToken place, Operation operation, WriteListener<Boolean> then) {
    edit(
        operation,
        edit -> {
          ResumeToken stored = reader.placeIn(edit.stored());
          if (stored == null) {
            throw reader.unknown();
          }
          if (Long.compareUnsigned(place.timestamp(), edit.stored().timestamp()) > 0) {
            throw new TapdbException(
                ErrorCode.INVALID_RESUME_TOKEN, "the resume token lies ahead of the oplog");
          }
          boolean moves = stored.isBefore(place);
          if (moves) {
            put(edit, reader, place);
          }
          return moves;
        },
        then);
  }

  /** Removes a reader. */
  public void drop(NamedReader reader, Operation operation, WriteListener<Boolean> then) {
    edit(
        operation,
        edit -> {
          if (edit.stored().find(FeedHolds.ROWS, reader.id()) == null) {
            throw reader.unknown();
          }
          edit.remove(FeedHolds.ROWS, reader.id());
          return true;
        },
        then);
  }

  private <R> void edit(
      Operation operation, Function<DocumentEdit, R> change, WriteListener<R> then) {
    parts.data().engine().system().edit(operation, false, change, then);
  }

  private void put(DocumentEdit edit, NamedReader reader, ResumeToken place) {
    try {
      OpTime held = parts.data().oplog().before(place.timestamp() + 1);
      edit.put(FeedHolds.ROWS, reader.row(place, held, parts.ports().clock().millis()));
    } catch (IOException dropped) {
      throw new TapdbException(
          ErrorCode.OPERATION_FAILED, "the oplog cannot be read: " + dropped.getMessage());
    }
  }

  /**
   * Opens the stream of a reader that is registered.
   *
   * @param request begins at the reader's place, or at one that its client has reached
   * @param asked the aggregation, for its options
   */
  public NamedStream open(
      NamedReader reader,
      StreamRequest request,
      AggregateRequest asked,
      ChangeStreams streams,
      Operation operation) {
    holds.refresh();
    ResumeToken from = request.from();
    if (!isLost(reader, from)) {
      return new NamedStream(this, reader, from, null, streams.open(request, asked, operation));
    }
    ResumeToken now = streams.now();
    ChangeStream live = streams.open(request.resumedAt(now), asked, operation);
    try {
      QueryCursor backlog =
          parts
              .data()
              .engine()
              .reads()
              .aggregateOver(
                  current -> new Backlog(parts, reader.collection(), from, now, current),
                  new AggregateRequest(
                      new Namespace(reader.collection().database(), "changes"),
                      request.stages(),
                      asked.hint(),
                      asked.let(),
                      asked.options().withAt(ReadAt.NEWEST)),
                  operation);
      return new NamedStream(this, reader, from, backlog, live);
    } catch (RuntimeException failed) {
      live.close();
      throw failed;
    }
  }

  /** Whether the collection has changes after that place which the oplog no longer has. */
  private boolean isLost(NamedReader reader, ResumeToken place) {
    Oplog oplog = parts.data().oplog();
    Reads reads = parts.data().engine().reads();
    return !oplog.hasFullHistory()
        && Long.compareUnsigned(place.timestamp(), oplog.first().timestamp()) < 0
        && !reads.isUnchangedSince(reader.collection(), place.timestamp(), place.lastSeen());
  }

  long nanos() {
    return parts.ports().clock().nanos();
  }
}
