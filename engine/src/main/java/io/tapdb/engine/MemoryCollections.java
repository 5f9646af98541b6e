// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Trait;
import io.tapdb.engine.cluster.LinkSteps;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.HeldRecords;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.MemoryImage;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.engine.write.Author;
import io.tapdb.engine.write.MemoryApplier;
import io.tapdb.engine.write.MemoryPart;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.engine.write.WriteTask;
import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The collections with {@code storage: "memory"}: what this member lacks of them after a restart or
 * an initial sync, and what it can give to others. Thread-safe.
 */
public final class MemoryCollections {
  private static final int PART_BYTES = 4 << 20;
  private static final int PART_DOCUMENTS = 20_000;

  private final DataSet data;
  private final MemoryApplier applier;
  private volatile boolean mayLack;

  /**
   * Prepares an engine that has just been opened for its recovery.
   *
   * @param lost whether the tables in memory have not outlasted an earlier engine
   */
  MemoryCollections(DataSet data, boolean lost) {
    this.data = data;
    this.applier = data.lane().memory();
    applier.leaveOut(lost);
    try (ReadView view = data.readView()) {
      view.catalog().having(Trait.IN_MEMORY).forEach(each -> recount(each, view));
    }
  }

  /** The counts on disk are of the documents that there were before the restart. */
  private void recount(CollectionEntry collection, ReadView view) {
    VersionStore store = data.store();
    CollectionTotals stored = store.totals(collection.recordTable());
    long records = 0;
    long bytes = 0;
    try (EntryCursor all = view.snapshot().scan(collection.recordTable(), KeyRange.ALL, false)) {
      for (; all.next(); records++) {
        bytes += all.value().length;
      }
    }
    store.count(collection.recordTable(), records - stored.records(), bytes - stored.bytes(), 0, 0);
    store.publish(store.published());
  }

  void recovered() {
    applier.leaveOut(false);
    mayLack = !data.catalogs().newest().having(Trait.IN_MEMORY).isEmpty();
  }

  /** False if this member has all documents; cheap. */
  public boolean mayLackDocuments() {
    return mayLack;
  }

  /** Finds what to ask for next, which is null if nothing is missing; answers on the lane. */
  public void nextNeed(Consumer<MemoryApplier.Need> found) {
    data.lane()
        .runBetweenWrites(
            () -> {
              MemoryApplier.Need need = data.lane().isClosed() ? null : applier.nextNeed();
              mayLack = need != null;
              found.accept(need);
            });
  }

  /** Adds what another member has sent; see {@link MemoryApplier#refill}. Answers on the lane. */
  public void refill(MemoryApplier.Need need, MemoryPart part, Consumer<Boolean> taken) {
    data.lane()
        .runBetweenWrites(
            () -> taken.accept(!data.lane().isClosed() && applier.refill(need, part)));
  }

  /** The collections of which this member lacks documents. */
  public List<UUID> incomplete() {
    try (ReadView view = data.readView()) {
      return view.catalog().having(Trait.IN_MEMORY).stream()
          .filter(each -> !view.hasDocuments(each))
          .map(CollectionEntry::uuid)
          .toList();
    }
  }

  /** The collections of which an image lacks documents, although they existed at its time. */
  public List<Namespace> incompleteIn(MemoryImage image) {
    return data.catalogs().newest().having(Trait.IN_MEMORY).stream()
        .filter(each -> !image.holds(each.recordTable()))
        .filter(each -> Long.compareUnsigned(each.version(), image.at().timestamp()) <= 0)
        .map(CollectionEntry::namespace)
        .toList();
  }

  /** The name of a collection; null if it has been dropped. */
  public Namespace nameOf(UUID collection) {
    CollectionEntry found = data.catalogs().newest().find(collection);
    return found == null ? null : found.namespace();
  }

  /** The next documents after a record id, for another member; null if this one lacks any. */
  public MemoryPart read(UUID uuid, long after) {
    while (true) {
      OpTime at = data.store().published();
      try (ReadView view = data.readView()) {
        if (data.store().published().equals(at)) {
          return read(view, at, view.catalog().find(uuid), after);
        }
      }
    }
  }

  private static MemoryPart read(ReadView view, OpTime at, CollectionEntry collection, long after) {
    if (collection == null || !collection.isInMemory() || !view.hasDocuments(collection)) {
      return null;
    }
    NavigableMap<Long, Doc> documents = new TreeMap<>();
    KeyRange rest = new KeyRange(Tables.recordKey(after + 1), null);
    long bytes = 0;
    try (EntryCursor records = view.snapshot().scan(collection.recordTable(), rest, false)) {
      while (records.next()) {
        bytes += records.value().length;
        if (!documents.isEmpty() && (bytes > PART_BYTES || documents.size() == PART_DOCUMENTS)) {
          return new MemoryPart(at, documents.lastKey(), documents);
        }
        documents.put(Tables.recordId(records.key()), new Doc(records.value()));
      }
    }
    return new MemoryPart(at, HeldRecords.ALL, documents);
  }

  /**
   * Gives up the documents of a collection that this primary lacks: logs that it is empty from now
   * on, on all members. Record ids continue. The answer is false if nothing is missing any more.
   */
  public void giveUp(UUID uuid, WriteListener<Boolean> listener) {
    WriteTask<Boolean> task =
        view -> {
          CollectionEntry collection = view.catalog().find(uuid);
          // also in the database of a replica, which refuses other authors
          PlanBuilder plan = new PlanBuilder(view, Author.LINK);
          boolean lost = collection != null && !view.hasDocuments(collection);
          if (lost) {
            LinkSteps.giveUp(plan, collection);
          }
          return new WriteTask.Planned<>(plan.build(), lost);
        };
    data.lane().submit(task, false, listener);
  }
}
