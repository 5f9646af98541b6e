// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Operation;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.define.BlockWrites;
import io.tapdb.engine.modify.DocumentEdit;
import io.tapdb.engine.modify.StoredDocuments;
import io.tapdb.engine.modify.WriteContext;
import io.tapdb.engine.write.StoppableTask;
import io.tapdb.engine.write.SystemWrites;
import io.tapdb.engine.write.WriteListener;
import java.util.function.Function;

/** The collections {@code admin.system.*}, as the node reads and writes them. Thread-safe. */
public final class SystemCollections {
  private final DataSet replicated;
  private final Writes writes;

  SystemCollections(DataSet replicated, Writes writes) {
    this.replicated = replicated;
    this.writes = writes;
  }

  /**
   * Whether one of their documents was written after that timestamp, by this node or by an entry
   * that it has applied since it opened its data. Cheap.
   */
  public boolean changedAfter(long timestamp) {
    return recent().hasAnyAfter(timestamp);
  }

  /** Reads them as they are now; may wait for the disk. */
  public <R> R read(Operation operation, Function<StoredDocuments, R> reader) {
    try (ReadView view = replicated.readView()) {
      return reader.apply(new StoredDocuments(view, context(operation), recent()));
    }
  }

  /** Changes them; see {@link DocumentEdit#task}. May wait for the disk. */
  public <R> void edit(
      Operation operation,
      boolean asOneEntry,
      Function<DocumentEdit, R> change,
      WriteListener<R> listener) {
    replicated
        .lane()
        .submit(
            DocumentEdit.task(change, asOneEntry, context(operation), recent()), false, listener);
  }

  /** Begins or ends the block of users' writes. */
  public void blockWrites(
      BlockWrites change, Operation operation, WriteListener<Boolean> listener) {
    replicated.lane().submit(new StoppableTask<>(change, operation), false, listener);
  }

  private SystemWrites recent() {
    return replicated.lane().systemWrites();
  }

  private WriteContext context(Operation operation) {
    return writes.context(new Writes.Call(operation, false));
  }
}
