// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import io.tapdb.engine.searchindex.IndexFiles;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.IndexFormatTooNewException;
import org.apache.lucene.index.IndexFormatTooOldException;

/** Tells damage from other failures of Lucene's files, such as a full disk. */
final class Failures {
  private Failures() {}

  /** Work on the files. */
  interface Work<T> {
    T run() throws IOException;
  }

  /** Runs it, and throws nothing but an {@link IOException}; for damage, the port's own. */
  static <T> T guard(Work<T> work) throws IOException {
    try {
      return work.run();
    } catch (IOException | RuntimeException | InternalError failed) {
      Throwable cause = failed;
      while (!isDamage(cause) && cause.getCause() != null) {
        cause = cause.getCause();
      }
      // Lucene trusts its files, so a flaw may cause any exception
      throw isDamage(cause) || !(cause instanceof IOException || cause instanceof OutOfMemoryError)
          ? new IndexFiles.Damaged(String.valueOf(cause), failed)
          : new IOException(cause.getMessage(), failed);
    }
  }

  private static boolean isDamage(Throwable cause) {
    return cause instanceof IndexFiles.Damaged
        || cause instanceof CorruptIndexException
        || cause instanceof IndexFormatTooOldException
        || cause instanceof IndexFormatTooNewException
        || cause instanceof NoSuchFileException
        || cause instanceof FileNotFoundException
        || cause instanceof EOFException;
  }
}
