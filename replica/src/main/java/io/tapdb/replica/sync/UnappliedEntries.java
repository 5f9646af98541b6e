// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.write.ParsedLogEntry;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.OplogCursor;
import io.tapdb.replica.data.NodeData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Applies the entries that are in the oplog but not in the data yet; a delayed member can have
 * many. This happens before a rollback, so that the documents it removes can be found and saved.
 *
 * <p>The entries are not reported as applied, so none of them is flushed. When the data have been
 * reopened, only entries that are due are applied again.
 *
 * @param loop the executor that reads entries
 * @param done runs there when readers see the last entry or the data are frozen; never, if the node
 *     is closed first
 */
record UnappliedEntries(NodeData data, Executor loop, Consumer<Throwable> onFault, Runnable done) {
  private static final int MAX_ENTRIES = 2000;
  private static final long MAX_BYTES = 4L << 20;

  /** Applies the next entries, if there are any. */
  void apply() {
    data.useOrThrow(
        () -> {
          List<ParsedLogEntry> next = read();
          if (next.isEmpty()) {
            // runs after this use of the data has ended
            loop.execute(done);
          } else {
            data.engine().role().apply(next, new Ending());
          }
        });
  }

  private List<ParsedLogEntry> read() {
    List<ParsedLogEntry> entries = new ArrayList<>();
    try {
      OplogCursor cursor = data.oplog().after(data.engine().published());
      long bytes = 0;
      while (entries.size() < MAX_ENTRIES && bytes < MAX_BYTES && cursor.next()) {
        entries.add(new ParsedLogEntry(cursor.opTime(), cursor.entry()));
        bytes += cursor.entryBytes();
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return entries;
  }

  private final class Ending implements WriteListener<OpTime> {
    @Override
    public void committed(OpTime last, OpTime at) {
      loop.execute(UnappliedEntries.this::apply);
    }

    @Override
    public void failed(RuntimeException failure) {
      boolean closing =
          failure instanceof TapdbException known
              && known.code() == ErrorCode.INTERRUPTED_AT_SHUTDOWN;
      if (data.damageState().isFrozen()) {
        loop.execute(done);
      } else if (!closing) {
        onFault.accept(failure);
      }
    }
  }
}
