// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.request.QueryCursor;
import java.util.function.Supplier;

/**
 * Fills batches with documents, and keeps one that did not fit for the next batch. Batches are
 * shorter while the node or the client's connection is short of memory.
 */
final class BatchFiller {
  /** The overhead of an array element. */
  private static final int ELEMENT_BYTES = 12;

  /** Room for the end of a reply, so that a long document is not copied again, uncharged. */
  private static final int TAIL_BYTES = 4096;

  /** A quarter of this holds the usual end of a reply. */
  private static final int LONG_DOCUMENT_BYTES = 1024;

  /** A computed document may be longer than a stored one, but has to fit into a message. */
  private static final int MAX_DOCUMENT_BYTES = 48_000_000 - TAIL_BYTES;

  private final Supplier<Doc> source;
  private Doc waiting;

  /** Takes documents from a source that returns null at the end. */
  BatchFiller(Supplier<Doc> source) {
    this.source = source;
  }

  /** Appends documents to an open array; returns how many. */
  int fill(DocWriter array, QueryCursor.Batch batch, Operation operation) {
    try (MemoryClaim claim = new MemoryClaim(operation)) {
      return fill(array, batch, claim);
    }
  }

  private int fill(DocWriter array, QueryCursor.Batch batch, MemoryClaim claim) {
    int count = 0;
    int start = array.size();
    while (count < batch.documents()) {
      Doc document = next();
      if (document == null) {
        return count;
      }
      int used = array.size() - start;
      // the buffer exists twice while it grows
      long needed = 2L * used + document.length();
      long size = (long) used + document.length() + ELEMENT_BYTES;
      boolean fits = size <= batch.bytes();
      if (count == 0 || (fits && batch.isLast())) {
        requireRoom(batch, size);
        claim.resize(needed);
      } else if (!fits || !batch.room().has(size + TAIL_BYTES) || !claim.tryResize(needed)) {
        waiting = document;
        return count;
      }
      if (document.length() >= LONG_DOCUMENT_BYTES) {
        array.ensureCapacity(document.length() + Math.min(TAIL_BYTES, document.length() / 4));
      }
      array.add(document);
      count++;
    }
    return count;
  }

  /** Spares the work of a long reply that would be dropped. */
  private static void requireRoom(QueryCursor.Batch batch, long size) {
    if (size > MAX_DOCUMENT_BYTES) {
      throw new TapdbException(
          ErrorCode.BSON_OBJECT_TOO_LARGE,
          "a result of " + size + " bytes is too large for a reply");
    }
    if (!batch.room().has(size)) {
      batch.room().refused(size);
      throw new TapdbException(
          ErrorCode.RESOURCE_EXHAUSTED,
          "no room for the result: too many bytes of replies wait to be read by clients; read"
              + " replies before asking for more, or start the node with a larger --memoryMB");
    }
  }

  private Doc next() {
    if (waiting == null) {
      return source.get();
    }
    Doc document = waiting;
    waiting = null;
    return document;
  }

  /** Finds out whether there is more by fetching the next document early. */
  void lookAhead() {
    waiting = next();
  }

  boolean isWaiting() {
    return waiting != null;
  }

  long heldBytes() {
    return waiting == null ? 0 : waiting.length();
  }

  /** Releases everything except the waiting document itself. */
  void detach() {
    if (waiting != null) {
      waiting = waiting.detached();
    }
  }
}
