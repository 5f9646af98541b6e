// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.request;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The results of one query, returned in batches. Used by one thread at a time; between batches it
 * is detached, so that it keeps no snapshot open.
 */
public interface QueryCursor extends AutoCloseable {
  /**
   * The limits of one batch.
   *
   * @param documents maximum number of documents
   * @param bytes a batch ends before the document that would exceed this, but has at least one
   * @param isLast whether what it leaves out is lost, so that it must not shrink for lack of memory
   * @param room that of the client's connection
   */
  record Batch(int documents, int bytes, boolean isLast, ReplyRoom room) {
    /** A batch that stays inside the node. */
    public Batch(int documents, int bytes) {
      this(documents, bytes, false, ReplyRoom.UNLIMITED);
    }
  }

  /**
   * Appends the next documents to the open array of a reply.
   *
   * @return how many were appended
   */
  int fill(DocWriter array, Batch batch, Operation operation);

  /** The next document, if there is one. */
  default Optional<Doc> nextDocument(Operation operation) {
    DocWriter found = DocWriter.array();
    fill(found, new Batch(1, Integer.MAX_VALUE), operation);
    FieldCursor first = found.buildArray().doc().fields();
    return first.next() ? Optional.of(first.value().doc()) : Optional.empty();
  }

  /** Whether there are certainly no more documents; never true for a tailable cursor. */
  boolean isExhausted();

  /** Whether the cursor waits at the end for new documents. */
  default boolean isTailable() {
    return false;
  }

  /**
   * For a change stream, the place up to which its client has seen everything after the last batch;
   * null for other cursors.
   */
  default Doc resumeToken() {
    return null;
  }

  /** The memory that the cursor holds: its parsed query, its plan, and the rows of its stages. */
  default long heldBytes() {
    return 0;
  }

  /**
   * Closes its snapshot; the next batch opens a new one. The request is no longer charged for what
   * the stages hold, so the caller has to account for {@link #heldBytes}.
   */
  void detach();

  @Override
  void close();

  /** Passes on all results, and closes the cursor. */
  default void drain(Operation operation, Consumer<Doc> receiver) {
    drainWhile(
        operation,
        row -> {
          receiver.accept(row);
          return true;
        });
  }

  /** The same until the receiver returns false. */
  default void drainWhile(Operation operation, Predicate<Doc> receiver) {
    try (this) {
      while (!isExhausted()) {
        DocWriter batch = DocWriter.array();
        fill(batch, new Batch(1000, 1 << 20), operation);
        FieldCursor row = batch.buildArray().doc().fields();
        while (row.next()) {
          if (!receiver.test(row.value().doc())) {
            return;
          }
        }
      }
    }
  }
}
