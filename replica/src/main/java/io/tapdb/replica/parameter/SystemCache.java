// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.parameter;

import io.tapdb.document.Operation;
import io.tapdb.engine.SystemCollections;
import io.tapdb.engine.modify.StoredDocuments;
import io.tapdb.replica.data.NodeData;
import java.lang.ref.WeakReference;
import java.util.function.Function;

/**
 * A value that is derived from {@code admin.system.*}. It is read again after the engine has noted
 * a write to them, so it holds on each member as soon as that is applied. Thread-safe; for use
 * while the data are open.
 */
final class SystemCache<T> {
  /** A value, and from which state of which engine it was read. */
  private record Loaded<T>(T value, WeakReference<SystemCollections> source, long timestamp) {}

  private final NodeData data;
  private final Function<StoredDocuments, T> reader;
  private volatile Loaded<T> loaded = new Loaded<>(null, new WeakReference<>(null), 0);

  SystemCache(NodeData data, Function<StoredDocuments, T> reader) {
    this.data = data;
    this.reader = reader;
  }

  /** The value, or null if it has to be read. Cheap. */
  T ifFresh() {
    Loaded<T> last = loaded;
    SystemCollections present = data.engine().system();
    return last.source().refersTo(present) && !present.changedAfter(last.timestamp())
        ? last.value()
        : null;
  }

  /** The value; may wait for the disk. */
  T get() {
    T fresh = ifFresh();
    return fresh == null ? reload() : fresh;
  }

  private synchronized T reload() {
    if (ifFresh() == null) {
      SystemCollections source = data.engine().system();
      loaded =
          source.read(
              Operation.UNSTOPPABLE,
              stored ->
                  new Loaded<>(
                      reader.apply(stored), new WeakReference<>(source), stored.timestamp()));
    }
    return loaded.value();
  }
}
