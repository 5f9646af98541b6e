// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.bson.Doc;
import java.io.IOException;
import java.util.List;

/**
 * The files of one search index. Methods that may throw an {@link IOException} are called by one
 * thread at a time; after one, only {@link #close} and then {@link #open} are.
 */
public interface IndexFiles {
  /** The files cannot be used, however often that is tried. */
  final class Damaged extends IOException {
    private static final long serialVersionUID = 1;

    public Damaged(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** A state without any records. */
  Searchable empty();

  /**
   * Goes on from the last commit.
   *
   * @return its note; empty if there is none
   */
  Doc open() throws IOException;

  /** Whether it has opened files of an earlier release that still serve, but should be replaced. */
  boolean isOutdated();

  /**
   * Replaces a record.
   *
   * @param record null if it was deleted
   * @return what is left out of the record; usually null
   */
  String put(long recordId, Doc record) throws IOException;

  /** Some records that lack a field for which there now is room, and gain it by a {@link #put}. */
  List<Long> mendable(int most) throws IOException;

  /** The state with all that was put; the caller releases it. */
  Searchable refresh() throws IOException;

  /** Whether a merge has ended since the last {@link #refresh}. */
  boolean hasMerged() throws IOException;

  /** Makes all that was put durable, together with a note. */
  void commit(Doc note) throws IOException;

  /** Begins to merge the segments into as few as possible, in the background. */
  void mergeFully() throws IOException;

  /** Whether merges run or wait. */
  boolean isMerging();

  /** Whether it holds what writing needs, which {@link #rest} frees. */
  boolean isWriting();

  /** Whether writing has left so much on the heap that it should rest even if it is not idle. */
  boolean needsRest();

  /** Frees what only writing needs, after a commit and a refresh. */
  void rest() throws IOException;

  /** What it takes of the heap until the next {@link #refresh}. */
  long bufferBytes();

  /** About what its merges take of the heap. */
  long mergeBytes();

  /** Forgets what was not committed. States stay usable until they are released. */
  void close();
}
