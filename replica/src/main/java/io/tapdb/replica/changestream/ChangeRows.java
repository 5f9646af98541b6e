// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.oplog.EntriesDroppedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/**
 * The events of one change stream, before its client's stages: finds them in the oplog, in order.
 */
final class ChangeRows implements Rows {
  /** After so many entries a request replies with the place that it has reached. */
  private static final int MAX_ENTRIES = 20_000;

  private static final int CHECK_EVERY = 128;

  private final StreamRequest request;
  private final OplogTail.Reader reader;
  private final DocumentLookup lookup;
  private final Operation operation;
  private final UnaryOperator<ResumeToken> currentTokenIfUnchanged;
  private ResumeToken place;
  private ResumeToken lastEvent;
  private TokenForm form;

  /** Whether the entry of the place that was resumed has been found, if there has to be one. */
  private boolean checked;

  /** Whether an entry has been read, so that the reader's position is one that lasts. */
  private boolean begun;

  /** Null between two entries. */
  private Changes changes;

  /** Null unless a batch has ended within a large entry. */
  private Bookmark bookmark;

  private AtomicInteger fanOut = new AtomicInteger();
  private boolean isCounted;
  private Change ending;
  private boolean ended;
  private int entries;
  private boolean atEnd;

  /** A place in a large entry. The entry is read again if the collector has taken it meanwhile. */
  private record Bookmark(long timestamp, int position, WeakReference<Changes> changes) {}

  /**
   * Creates the rows.
   *
   * @param operation the request that reads, which changes from batch to batch
   * @param currentTokenIfUnchanged the present place if nothing in the scope has changed after the
   *     given one, otherwise null
   */
  ChangeRows(
      StreamRequest request,
      OplogTail.Reader reader,
      DocumentLookup lookup,
      Operation operation,
      UnaryOperator<ResumeToken> currentTokenIfUnchanged) {
    this.currentTokenIfUnchanged = currentTokenIfUnchanged;
    this.request = request;
    this.reader = reader;
    this.lookup = lookup;
    this.operation = operation;
    this.place = request.from();
    this.checked = !request.needsEntry();
  }

  /** A new request begins to read. */
  void begin(TokenForm tokens) {
    form = tokens;
    entries = 0;
    if (bookmark != null && reader.at() == bookmark.timestamp()) {
      changes = bookmark.changes().get();
      if (changes == null) {
        reader.unread();
      } else {
        bookmark = null;
      }
    }
  }

  /** Everything up to there has been seen. */
  ResumeToken place() {
    return place;
  }

  /** The same after a batch of events: the token of the last one, while no other entry follows. */
  ResumeToken placeAfterEvents() {
    return lastEvent.timestamp() == place.timestamp() ? lastEvent : place;
  }

  /** Notes that the last row goes to the client; returns its {@link StableEntry#fanOut}. */
  AtomicInteger sent() {
    if (!isCounted) {
      isCounted = true;
      fanOut.incrementAndGet();
    }
    return fanOut;
  }

  /** Whether the last row was the last stable one in the scope. */
  boolean isAtEnd() {
    return atEnd;
  }

  /** Whether the stream ended, because what it watched is gone. */
  boolean hasEnded() {
    return ended;
  }

  /** Goes on at the present if nothing in the scope has changed; returns whether it does. */
  boolean skipAheadIfUnchanged() {
    ResumeToken now = currentTokenIfUnchanged.apply(place);
    if (now == null || Long.compareUnsigned(now.timestamp(), place.timestamp()) <= 0) {
      return false;
    }
    checked = true;
    skipTo(now.timestamp());
    return true;
  }

  /** There is nothing for the client up to that entry. */
  void skipTo(long timestamp) {
    if (checked && Long.compareUnsigned(timestamp, place.timestamp()) > 0) {
      reader.skipTo(timestamp);
      place = ResumeToken.behind(timestamp);
    }
  }

  @Override
  public Doc next() {
    while (!ended) {
      if (ending != null) {
        return end();
      }
      Change change = changes == null ? null : changes.next();
      if (change == null) {
        if (!hasNextEntry()) {
          return null;
        }
      } else if (isShown(change)) {
        return shown(lookup.complete(change, operation), change.token());
      } else if (changes.position() % CHECK_EVERY == 0) {
        operation.checkForInterrupt();
      }
    }
    return null;
  }

  private Doc end() {
    Change last = ending;
    ending = null;
    ended = true;
    return shown(last.invalidate(), last.invalidation());
  }

  /** Moves behind an event, which all streams share with a typed token. */
  private Doc shown(Doc event, ResumeToken behind) {
    place = behind;
    lastEvent = behind;
    return form == TokenForm.TYPED
        ? event
        : new DocWriter(event.length())
            .put("_id", form.write(behind))
            .copyAll(event.without("_id"))
            .build();
  }

  private boolean isShown(Change change) {
    if (!request.scope().has(change)) {
      return false;
    }
    if (request.scope().endsWith(change) && place.isBefore(change.invalidation())) {
      ending = change;
    }
    return place.isBefore(change.token()) && (request.expanded() || !change.isExpanded());
  }

  private boolean hasNextEntry() {
    changes = null;
    if (++entries % CHECK_EVERY == 0) {
      operation.checkForInterrupt();
    }
    if (entries > MAX_ENTRIES) {
      return false;
    }
    StableEntry entry = read();
    atEnd = entry == null;
    if (entry == null) {
      return false;
    }
    long timestamp = entry.opTime().timestamp();
    if (!checked && timestamp != request.from().timestamp()) {
      throw StreamErrors.historyLost(request.from());
    }
    checked = true;
    changes = entry.changes();
    if (bookmark != null && bookmark.timestamp() == timestamp) {
      changes.skipTo(bookmark.position());
    }
    bookmark = null;
    isCounted &= fanOut.equals(entry.fanOut());
    fanOut = entry.fanOut();
    return true;
  }

  private StableEntry read() {
    try {
      if (begun) {
        passed(reader.at());
      }
      StableEntry next = reader.next();
      begun |= next != null;
      return next;
    } catch (EntriesDroppedException dropped) {
      if (skipAheadIfUnchanged()) {
        return read();
      }
      throw StreamErrors.historyLost(place);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** All changes of an entry have been seen. */
  private void passed(long timestamp) {
    ResumeToken behind = ResumeToken.behind(timestamp);
    if (place.isBefore(behind)) {
      place = behind;
    }
  }

  /** Frees what the next request can find again. */
  void detach() {
    if (changes == null || changes.hasEnded()) {
      changes = null;
    } else if (changes.entry().isLarge()) {
      bookmark = new Bookmark(reader.at(), changes.position(), new WeakReference<>(changes));
      changes = null;
    } else if (reader.isInWindow()) {
      reader.unread();
      changes = null;
    }
    reader.detach();
  }

  /** The size of the entry that it keeps for the next events. */
  long heldBytes() {
    return changes == null ? 0 : changes.entry().entry().length();
  }

  @Override
  public void close() {
    reader.close();
  }
}
