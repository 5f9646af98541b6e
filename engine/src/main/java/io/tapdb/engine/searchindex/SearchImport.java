// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.engine.store.Checkpoint;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.engine.store.FooterCheck;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Receives one index of a {@link SearchCheckpoint}, and verifies its files as they arrive. Used by
 * one thread at a time.
 */
public final class SearchImport implements AutoCloseable {
  private final String index;
  private final StagedFiles staged;
  private final Map<String, FooterCheck> checks = new HashMap<>();

  /** Begins the copy of an index with these files, which have a {@link SearchFileName}. */
  public SearchImport(SearchFiles target, String index, List<Checkpoint.FileInfo> files)
      throws IOException {
    for (Checkpoint.FileInfo file : files) {
      checks.put(file.name(), new FooterCheck(file.name(), file.length()));
    }
    this.index = index;
    this.staged = target.stage(index);
  }

  public String index() {
    return index;
  }

  /**
   * Takes the next piece of a file.
   *
   * @throws DamagedFileException if it ends the file, and that is damaged
   */
  public void append(String name, byte[] piece, int length) throws IOException {
    if (length > 0) {
      FooterCheck check = checks.get(name);
      check.add(piece, length);
      staged.append(
          SearchFileName.parse(name).orElseThrow().file(), piece, length, check.remaining() == 0);
    }
  }

  /** Puts the index in place, after all its pieces and while no engine uses the files. */
  public void install() throws IOException {
    staged.install();
  }

  /** Deletes the copy, unless it is installed. */
  @Override
  public void close() {
    staged.close();
  }
}
