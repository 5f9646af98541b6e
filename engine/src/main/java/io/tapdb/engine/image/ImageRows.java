// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.image;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Supplier;

/**
 * The stored images as documents of {@link PreImages#SHOWN}, in the order of their changes. A few
 * are read at a time, and no snapshot is held in between.
 */
public final class ImageRows implements Rows {
  private static final int CHUNK_BYTES = 256 << 10;

  private final Supplier<ReadView> views;
  private final boolean backward;
  private final Operation operation;
  private final QueryMemory.Part memory;
  private final Deque<Doc> read = new ArrayDeque<>();
  private KeyRange rest = KeyRange.ALL;

  /**
   * Rows that are read on demand.
   *
   * @param views opens the snapshot to read
   */
  public ImageRows(Supplier<ReadView> views, boolean backward, Operation operation) {
    this.views = views;
    this.backward = backward;
    this.operation = operation;
    this.memory = operation.queryMemory().part("stored images");
  }

  @Override
  public Doc next() {
    if (read.isEmpty()) {
      readMore();
      memory.resize(read.stream().mapToLong(Doc::length).sum());
    }
    return read.poll();
  }

  private void readMore() {
    operation.checkForInterrupt();
    try (ReadView view = views.get();
        EntryCursor rows = view.snapshot().scan(Tables.PRE_IMAGES, rest, backward)) {
      for (int bytes = 0; bytes < CHUNK_BYTES && rows.next(); bytes += read.getLast().length()) {
        byte[] key = rows.key();
        read.add(PreImages.show(key, rows.value()));
        rest =
            backward
                ? new KeyRange(null, key)
                : new KeyRange(Arrays.copyOf(key, key.length + 1), null);
      }
    }
  }

  @Override
  public void close() {
    read.clear();
    memory.close();
  }
}
