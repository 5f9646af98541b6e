// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Finds the documents lost in a rollback: those that the last log entries created or changed, in
 * their current version, each once, so that they can be saved; and what each of them was before
 * those entries, so that it can be put back safely. Read-only.
 */
public final class RolledBackWrites {
  private static final int BLOCK = 1024;

  /** The entries to roll back, oldest first. */
  public interface Entries {
    boolean next() throws IOException;

    OpTime opTime();

    byte[] entry() throws IOException;
  }

  /** Receives the documents. */
  public interface Sink {
    void take(Namespace namespace, UUID collection, Doc document) throws IOException;

    /**
     * Receives what the entries did to one document in all.
     *
     * @param before null if they inserted it
     * @param after null if they deleted it
     */
    default void changed(Namespace namespace, UUID collection, Doc before, Doc after)
        throws IOException {}
  }

  /**
   * What was rolled back.
   *
   * @param entries number of entries by kind: {@code insert}, {@code update}, {@code delete}, or
   *     the name of a command
   * @param documents number of documents passed to the sink
   * @param firstWallMillis wall clock time of the first entry, 0 without any
   */
  public record Summary(Map<String, Long> entries, long documents, long firstWallMillis) {}

  /** The records of one collection seen so far, as blocks of bits. */
  private static final class Met {
    private final Map<Long, BitSet> blocks = new HashMap<>();

    boolean add(long recordId) {
      BitSet block = blocks.computeIfAbsent(recordId / BLOCK, any -> new BitSet());
      int bit = (int) (recordId % BLOCK);
      boolean added = !block.get(bit);
      block.set(bit);
      return added;
    }
  }

  private final ReadView view;
  private final Snapshot common;
  private final Sink sink;
  private final Map<UUID, Met> met = new HashMap<>();
  private final Map<UUID, Met> compared = new HashMap<>();
  private final Map<String, Long> counts = new TreeMap<>();
  private long documents;
  private long firstWallMillis;

  /**
   * Prepares to read.
   *
   * @param view the data with those entries applied
   * @param common the data without them; null if that state is not available
   */
  public RolledBackWrites(ReadView view, Snapshot common, Sink sink) {
    this.common = common;
    this.view = view;
    this.sink = sink;
  }

  /** Reads the entries and passes their documents to the sink. */
  public Summary read(Entries entries) throws IOException {
    while (entries.next()) {
      ParsedLogEntry entry = new ParsedLogEntry(entries.opTime(), entries.entry());
      if (counts.isEmpty()) {
        firstWallMillis = entry.wallMillis();
      }
      boolean linked = entry.linkMark() != null;
      for (ParsedLogEntry operation : entry.operations()) {
        add(operation);
        // links and retention repeat their writes by themselves
        if (common != null && !linked && operation.isDocument() && !operation.isExpiry()) {
          compare(operation);
        }
      }
    }
    return new Summary(Map.copyOf(counts), documents, firstWallMillis);
  }

  private void add(ParsedLogEntry operation) throws IOException {
    counts.merge(name(operation), 1L, Long::sum);
    if (operation.isDocument()
        && met.computeIfAbsent(operation.collection(), any -> new Met())
            .add(operation.recordId())) {
      give(operation);
    }
  }

  private void compare(ParsedLogEntry operation) throws IOException {
    CollectionEntry collection = view.catalog().find(operation.collection());
    long recordId = operation.recordId();
    if (collection == null
        || !compared.computeIfAbsent(collection.uuid(), any -> new Met()).add(recordId)) {
      return;
    }
    byte[] before = common.record(collection.recordTable(), recordId);
    byte[] after = view.snapshot().record(collection.recordTable(), recordId);
    if (!Arrays.equals(before, after)) {
      sink.changed(
          collection.namespace(),
          collection.uuid(),
          before == null ? null : new Doc(before),
          after == null ? null : new Doc(after));
    }
  }

  private static String name(ParsedLogEntry entry) {
    if (entry.isCommand()) {
      return entry.object().firstName();
    }
    return entry.isInsert()
        ? "insert"
        : entry.isDelete() ? "delete" : entry.isDocument() ? "update" : "noop";
  }

  /**
   * A document that no longer exists, or whose collection does not, is restored by the rollback
   * itself.
   */
  private void give(ParsedLogEntry entry) throws IOException {
    CollectionEntry collection = view.catalog().find(entry.collection());
    byte[] record =
        collection == null
            ? null
            : view.snapshot().record(collection.recordTable(), entry.recordId());
    if (record != null) {
      documents++;
      sink.take(collection.namespace(), collection.uuid(), new Doc(record));
    }
  }
}
