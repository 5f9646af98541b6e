// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.session;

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
 * Each session with its newest write, as documents of {@code config.transactions}, ordered by id.
 * There may be very many and a client may be slow, so a few are read at a time and no snapshot is
 * held in between.
 */
public final class SessionRows implements Rows {
  private static final int CHUNK = 500;

  private final Supplier<ReadView> views;
  private final boolean backward;
  private final Deque<Doc> read = new ArrayDeque<>();
  private KeyRange rest = KeyRange.ALL;
  private boolean ended;

  /**
   * Rows that are read on demand.
   *
   * @param views opens the snapshot and catalog to read
   */
  public SessionRows(Supplier<ReadView> views, boolean backward) {
    this.views = views;
    this.backward = backward;
  }

  @Override
  public Doc next() {
    if (read.isEmpty() && !ended) {
      readMore();
    }
    return read.poll();
  }

  private void readMore() {
    try (ReadView view = views.get();
        EntryCursor rows = view.snapshot().scan(Tables.SESSIONS, rest, backward)) {
      byte[] last = null;
      while (read.size() < CHUNK && rows.next()) {
        last = rows.key();
        read.add(SessionRow.decode(rows.value()).show(SessionId.ofKey(last)));
      }
      ended = read.size() < CHUNK;
      if (last != null) {
        // the next key is the same one followed by a zero byte
        rest = backward ? new KeyRange(null, last) : new KeyRange(behind(last), null);
      }
    }
  }

  private static byte[] behind(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  @Override
  public void close() {
    // a snapshot is closed as soon as it has been read
  }
}
