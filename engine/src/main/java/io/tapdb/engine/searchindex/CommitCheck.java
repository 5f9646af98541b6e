// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.engine.store.Checkpoint;
import io.tapdb.engine.store.FooterCheck;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Compares the files of a commit with their checksums, in steps. Used by one thread at a time. */
public final class CommitCheck implements AutoCloseable {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final long STEP_BYTES = 2L << 20;

  private final PinnedCommit commit;
  private final Deque<Checkpoint.FileInfo> left;
  private final byte[] buffer = new byte[BUFFER_BYTES];

  /** Of the first file that is left; null until that is begun. */
  private FooterCheck check;

  /** Takes over a commit; null stands for one without files. */
  public CommitCheck(PinnedCommit commit) {
    this.commit = commit;
    this.left = new ArrayDeque<>(commit == null ? List.of() : commit.files());
  }

  public boolean isDone() {
    return left.isEmpty();
  }

  /** Reads the next two megabytes or so, and returns their size; it throws at a flaw. */
  public long step() throws IOException {
    long read = 0;
    while (read < STEP_BYTES && !isDone()) {
      Checkpoint.FileInfo file = left.element();
      check = check == null ? new FooterCheck(file.name(), file.length()) : check;
      int length = (int) Math.min(buffer.length, check.remaining());
      commit.read(file.name(), file.length() - check.remaining(), buffer, 0, length);
      check.add(buffer, length);
      read += length;
      if (check.remaining() == 0) {
        left.remove();
        check = null;
      }
    }
    return read;
  }

  @Override
  public void close() {
    if (commit != null) {
      commit.close();
    }
  }
}
