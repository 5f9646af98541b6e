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
  private enum Payer { REQUEST, NODE, CURSOR }

  private final LocalIndex index;
  private final Searchable state;
  private final QueryMemory.Part memory;
  private final PinnedOverlays pinned;
  private Payer payer = Payer.REQUEST;

  private OpenSearch(LocalIndex index, Searchable state, QueryMemory.Part memory, PinnedOverlays pinned) {
    this.index = index;
    this.state = state;
    this.memory = memory;
    this.pinned = pinned;
  }

  /** Something that reads the files. */
  public interface Reading<T> {
    T read(Searchable state) throws IOException;
  }

  static OpenSearch of(LocalIndex index, Snapshot snapshot, Operation operation, PinnedOverlays pinned) {
    QueryMemory.Part memory =
        operation.queryMemory().part("the changes that " + index.handle() + " does not have yet");
    OpenSearch none = new OpenSearch(index, null, memory, pinned);
    Searchable state = null;
    try {
      state = none.read(unused -> index.at(snapshot, new Charge(operation, memory)));
      return new OpenSearch(index, state, memory, pinned);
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

  /** Has the whole overlay accounted for, because a cursor keeps it beyond its request. */
  public void pin() {
    if (payer == Payer.REQUEST) {
      payer = pinned.tryAdd(state) ? Payer.NODE : Payer.CURSOR;
      memory.close();
    }
  }

  /** What that cursor has to pay. */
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
