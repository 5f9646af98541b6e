// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.replica.port.RollbackFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** In-memory rollback files, for simulations and tests. Thread-safe. */
public final class HeapRollbackFiles implements RollbackFiles {
  /**
   * A lost change; either version may be null, and so is the loss unless one of them is unknown.
   */
  public record Change(Doc before, Doc after, Loss loss) {
    public Change(Doc before, Doc after) {
      this(before, after, null);
    }
  }

  private final TreeMap<String, List<Doc>> files = new TreeMap<>();
  private final TreeMap<String, List<Change>> changes = new TreeMap<>();
  private volatile boolean full;

  /** Sets whether documents are refused, as on a full disk. */
  public void full(boolean isFull) {
    full = isFull;
  }

  @Override
  public synchronized Writing create(Namespace namespace, long wallMillis) {
    String name = namespace + "/" + wallMillis + ".";
    int number = 0;
    while (files.containsKey(name + number) || changes.containsKey(name + number)) {
      number++;
    }
    List<Doc> added = new ArrayList<>();
    String file = name + number;
    files.put(file, List.of());
    return new Writing() {
      private List<Change> lost;

      @Override
      public void keepChanges(UUID collection) {
        lost = new ArrayList<>();
      }

      @Override
      public void keepLosses(UUID collection, long since) {
        keepChanges(collection);
      }

      @Override
      public void lost(Loss loss, Doc document) {
        Doc kept = document.detached();
        lost.add(loss == Loss.DELETE ? new Change(kept, null, loss) : new Change(null, kept, loss));
      }

      @Override
      public void change(Doc before, Doc after) {
        lost.add(
            new Change(
                before == null ? null : before.detached(),
                after == null ? null : after.detached()));
      }

      @Override
      public void add(Doc document) throws DiskFullException {
        if (full) {
          throw new DiskFullException("No space left on device");
        }
        added.add(document.detached());
      }

      @Override
      public void close() {
        keep(file, added, lost);
      }

      @Override
      public void discard() {
        remove(file);
      }
    };
  }

  private synchronized void remove(String file) {
    files.remove(file);
    changes.remove(file);
  }

  /** A file that has not been closed is lost with the process. */
  private synchronized void keep(String file, List<Doc> documents, List<Change> lost) {
    files.put(file, List.copyOf(documents));
    if (lost != null) {
      changes.put(file, List.copyOf(lost));
      files.remove(file, List.of());
    }
  }

  @Override
  public synchronized Map<String, Long> lostDocuments() {
    Map<String, Integer> sizes = new TreeMap<>();
    files.forEach((file, documents) -> sizes.put(file, documents.size()));
    changes.forEach((file, lost) -> sizes.put(file, lost.size()));
    Map<String, Long> lost = new TreeMap<>();
    sizes.forEach(
        (file, size) ->
            lost.merge(file.substring(0, file.lastIndexOf('/')), (long) size, Long::sum));
    return lost;
  }

  /** The lost changes of each file, named as in {@link #files}. */
  public synchronized Map<String, List<Change>> changes() {
    return new TreeMap<>(changes);
  }

  @Override
  public String directory() {
    return "heap";
  }

  /** The documents of each file, by {@code namespace/time.number}. */
  public synchronized Map<String, List<Doc>> files() {
    return new TreeMap<>(files);
  }
}
