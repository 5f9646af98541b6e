// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;

/**
 * Files for documents that a rollback removes, so that somebody can inspect and restore them: one
 * file of plain BSON for each collection and rollback, such as {@code
 * rollback/db.collection/removed.2026-11-20T16-30-00.0.bson}.
 */
public interface RollbackFiles {
  /** What is known of a lost change whose earlier state is not. */
  enum Loss {
    /** The document was updated to this version. */
    UPDATE,
    /** The document was deleted; only its {@code _id} is known. */
    DELETE,
    /** The document differs from the origin's; either side may have written it last. */
    UNKNOWN
  }

  /** A file that is written sequentially. */
  interface Writing extends AutoCloseable {
    void add(Doc document) throws IOException;

    /**
     * Also keeps the changes that were lost, which is what {@code tapdb rollback restore} then puts
     * back instead of the added documents. Called once, before {@link #change}.
     */
    void keepChanges(UUID collection) throws IOException;

    /**
     * Adds a lost change.
     *
     * @param before the document without the change; null if the change inserted it
     * @param after the document with the change; null if the change deleted it
     */
    void change(Doc before, Doc after) throws IOException;

    /**
     * Like {@link #keepChanges}, for what a cluster gives up to another one. It may be followed by
     * {@link #lost} too.
     *
     * @param since the timestamp in the other cluster's oplog up to which the two were equal; 0 if
     *     that is unknown
     */
    void keepLosses(UUID collection, long since) throws IOException;

    /** Adds a lost change without the state before it. */
    void lost(Loss loss, Doc document) throws IOException;

    /** Makes everything that was added durable. */
    @Override
    void close() throws IOException;

    /** Deletes the file, whether it was closed or not. */
    void discard() throws IOException;
  }

  /**
   * Creates a new file.
   *
   * @param wallMillis when the rollback began
   */
  Writing create(Namespace namespace, long wallMillis) throws IOException;

  /** How many changes in these files have not been put back, by namespace. Reads the disk. */
  Map<String, Long> lostDocuments();

  /** The directory of the files, for the log. */
  String directory();
}
