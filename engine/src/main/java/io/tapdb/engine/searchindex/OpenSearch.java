// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WouldBlock;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.Snapshot;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * A search index as one query sees it. It turns each failure of the files into an error of the
 * query, and has the files checked.
 */
public final class OpenSearch implements AutoCloseable {
  /** Who is charged for the overlay. A request pays only for what it does not share. */
  private enum Payer {
    REQUEST,
    NODE,
    CURSOR
  }

  private final LocalIndex index;
  private final Searchable state;
  private final QueryMemory.Part memory;
  private Payer payer = Payer.REQUEST;

  /** Null until it is pinned. */
  private PinnedOverlays pinned;

  private OpenSearch(LocalIndex index, Searchable state, QueryMemory.Part memory) {
    this.index = index;
    this.state = state;
    this.memory = memory;
  }

  /** Something that reads the files. */
  public interface Reading<T> {
    T read(Searchable state) throws IOException;
  }

  static OpenSearch of(LocalIndex index, Snapshot snapshot, Operation operation) {
    QueryMemory.Part memory =
        operation.queryMemory().part("the changes that " + index.handle() + " does not have yet");
    OpenSearch none = new OpenSearch(index, null, memory);
    Searchable state = null;
    try {
      state = none.read(unused -> index.at(snapshot, new Charge(operation, memory)));
      return new OpenSearch(index, state, memory);
    } finally {
      if (state == null) {
        memory.close();
      }
    }
  }

  /** Runs a part of the query. */
  public <T> T read(Reading<T> reading) {
    try {
      return reading.read(state);
    } catch (TapdbException | WouldBlock | DamagedDataException notOfTheFiles) {
      throw notOfTheFiles;
    } catch (IOException | UncheckedIOException | InternalError failed) {
      // an InternalError is how the JVM reports a mapped file that cannot be read
      index.suspect();
      throw IndexGap.error(
          index.handle().index(),
          index.handle()
              + " cannot be read, and is rebuilt if it is damaged: "
              + failed.getMessage());
    } catch (RuntimeException bugOrDamage) {
      index.suspect();
      throw bugOrDamage;
    }
  }

  /** The version of the definition that answers. */
  public int definitionVersion() {
    return index.handle().index().version();
  }

  void pin(PinnedOverlays in) {
    if (payer == Payer.REQUEST) {
      pinned = in;
      payer = pinned.tryAdd(state) ? Payer.NODE : Payer.CURSOR;
      memory.close();
    }
  }

  /** What the cursor that has {@linkplain SearchIndexes#pin pinned} it has to pay. */
  public long cursorBytes() {
    return payer == Payer.CURSOR ? state.heapBytes() : 0;
  }

  @Override
  public void close() {
    if (payer == Payer.NODE) {
      pinned.remove(state);
    }
    state.release();
    memory.close();
  }
}
