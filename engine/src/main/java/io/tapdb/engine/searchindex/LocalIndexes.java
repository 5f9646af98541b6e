// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.catalog.Trait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The versions of search indexes that this member has open. They follow the catalog: a version is
 * opened when it is first needed, and its files go once nothing can bring it back. Thread-safe.
 */
final class LocalIndexes {
  private final Shared shared;

  /** By the names of their files, so the versions of an index are neighbours. */
  private final ConcurrentNavigableMap<String, LocalIndex> open = new ConcurrentSkipListMap<>();

  /** Files that the process has found, and that no version has claimed yet. */
  private final NavigableSet<String> found = new TreeSet<>();

  /** Names that are not in the catalog, each with a timestamp at which it was not. */
  private final Map<String, Long> dropped = new TreeMap<>();

  /** Definitions that this release refuses, by the names of their files, with the reason. */
  private final Map<String, String> refused = new ConcurrentHashMap<>();

  private volatile Catalog followed;
  private volatile boolean hasLeftovers;

  LocalIndexes(Shared shared) {
    this.shared = shared;
    try {
      found.addAll(shared.files().names());
    } catch (IOException unreadable) {
      // each index meets and reports that by itself
    }
    hasLeftovers = !found.isEmpty();
  }

  /** Whether there are neither indexes nor files. */
  boolean areNone() {
    return !hasLeftovers
        && open.isEmpty()
        && shared.catalogs().newest().having(Trait.SEARCHED).isEmpty();
  }

  Collection<LocalIndex> all() {
    return open.values();
  }

  /** The versions of an index, newest first; none if it has been dropped. */
  List<LocalIndex> versions(CollectionEntry collection, SearchIndexEntry index) {
    CollectionEntry now = shared.catalogs().newest().find(collection.uuid());
    SearchIndexEntry newest = now == null ? null : now.searchIndexWithId(index.id());
    if (newest == null || newest.table() != index.table()) {
      return List.of();
    }
    SearchIndexHandle handle = new SearchIndexHandle(shared, now, newest);
    if (!open.containsKey(handle.name()) && !refused.containsKey(handle.name())) {
      add(handle);
    }
    return opened(SearchIndexHandle.prefix(now, newest));
  }

  private List<LocalIndex> opened(String prefix) {
    List<LocalIndex> versions = new ArrayList<>(open.subMap(prefix, prefix + '~').values());
    versions.sort(Comparator.comparingInt(each -> -each.handle().index().version()));
    return versions;
  }

  /** The next index in the order of their files; null after the last. */
  LocalIndex after(String name) {
    Map.Entry<String, LocalIndex> next = open.higherEntry(name);
    return next == null ? null : next.getValue();
  }

  /** The states of the {@link #versions}, and of one that is refused. */
  List<VersionStatus> status(CollectionEntry collection, SearchIndexEntry index) {
    List<VersionStatus> all = new ArrayList<>();
    versions(collection, index).forEach(version -> all.add(version.status()));
    String refusal = refusal(collection, index);
    if (refusal != null) {
      all.addFirst(
          new VersionStatus(index, false, refusal, 0, 0, 0, LeftOut.NONE, 0, 0, false, false));
    }
    return all;
  }

  /** Why the newest version of an index cannot be opened; null if it can. */
  String refusal(CollectionEntry collection, SearchIndexEntry index) {
    return refused.get(new SearchIndexHandle(shared, collection, index).name());
  }

  private synchronized void add(SearchIndexHandle handle) {
    String prefix = SearchIndexHandle.prefix(handle.collection(), handle.index());
    for (String name : List.copyOf(found.subSet(prefix, prefix + '~'))) {
      if (!name.equals(handle.name())) {
        addEarlier(handle.collection(), name);
      }
    }
    addOne(handle);
    // a query may add an index that has been dropped meanwhile
    followed = null;
  }

  /** Only its files know the definition of a version that a restart has found still in use. */
  private void addEarlier(CollectionEntry collection, String name) {
    try {
      Doc note = shared.files().note(name);
      if (!note.isEmpty() && Watermarks.in(note).isBuilt()) {
        addOne(new SearchIndexHandle(shared, collection, Watermarks.indexIn(note)));
      }
    } catch (IOException unreadable) {
      // it is deleted as a leftover
    }
  }

  private void addOne(SearchIndexHandle handle) {
    String name = handle.name();
    if (!open.containsKey(name) && !refused.containsKey(name)) {
      try {
        open.put(name, new LocalIndex(handle, historyBefore(handle)));
        found.remove(name);
      } catch (TapdbException unknown) {
        refused.put(name, unknown.getMessage());
        handle.report(SearchEvents.Kind.FAILED, unknown.getMessage());
      }
    }
  }

  /** A new definition does not make an index new. */
  private BuildHistory historyBefore(SearchIndexHandle handle) {
    long newSince =
        opened(SearchIndexHandle.prefix(handle.collection(), handle.index())).stream()
            .mapToLong(earlier -> earlier.history().newSince())
            .reduce(handle.index().since(), Math::min);
    return new BuildHistory(newSince, false);
  }

  /** The indexes that do not answer, or whose files have not been opened yet; it reads nothing. */
  List<IndexGap> gaps() {
    List<IndexGap> gaps = new ArrayList<>();
    for (CollectionEntry collection : shared.catalogs().newest().having(Trait.SEARCHED)) {
      for (SearchIndexEntry index : collection.searchIndexes()) {
        gap(new SearchIndexHandle(shared, collection, index)).ifPresent(gaps::add);
      }
    }
    return gaps;
  }

  private Optional<IndexGap> gap(SearchIndexHandle handle) {
    SearchIndexEntry index = handle.index();
    List<LocalIndex> versions = opened(SearchIndexHandle.prefix(handle.collection(), index));
    boolean isRefused = refused.containsKey(handle.name());
    if (versions.isEmpty()
        ? handle.isSmall() && !isRefused
        : versions.stream().anyMatch(LocalIndex::isQueryable)) {
      return Optional.empty();
    }
    BuildHistory history =
        versions.isEmpty() ? historyBefore(handle) : versions.getFirst().history();
    return Optional.of(
        new IndexGap(
            handle.collection().namespace(),
            index.name(),
            index.id(),
            history.newSince(),
            history.failed() || isRefused,
            versions.isEmpty() ? 0 : versions.getFirst().progress()));
  }

  /** Opens what the catalog has gained and deletes what is no longer needed; by the indexer. */
  void follow() {
    Catalog catalog = shared.catalogs().newest();
    if (!catalog.equals(followed)) {
      followed = catalog;
      for (CollectionEntry collection : catalog.having(Trait.SEARCHED)) {
        collection.searchIndexes().forEach(index -> versions(collection, index));
      }
      noteDropped();
    }
    long stable = shared.stable();
    List.copyOf(dropped.keySet()).stream()
        .filter(name -> dropped.get(name) <= stable)
        .forEach(this::delete);
    for (LocalIndex index : open.values()) {
      if (index.handle().index().version() > 0) {
        retireBefore(index);
      }
    }
    hasLeftovers = !dropped.isEmpty();
  }

  private synchronized void noteDropped() {
    List<String> names = new ArrayList<>(found);
    found.clear();
    open.forEach(
        (name, index) -> {
          if (index.handle().present() == null) {
            names.add(name);
          }
        });
    // the entry of the newest catalog may be about to be published
    long now =
        Math.max(shared.store().published().timestamp(), shared.catalogs().newest().version());
    names.forEach(name -> dropped.putIfAbsent(name, now));
  }

  /** Of earlier versions, only the newest that answers is needed, and only until this one does. */
  private void retireBefore(LocalIndex index) {
    SearchIndexHandle handle = index.handle();
    if (handle.index().since() > shared.stable()) {
      return;
    }
    for (LocalIndex earlier :
        opened(SearchIndexHandle.prefix(handle.collection(), handle.index()))) {
      if (earlier.handle().index().version() < handle.index().version()
          && (index.hasCaughtUp() || !earlier.answers(Operation.UNSTOPPABLE))) {
        delete(earlier.handle().name());
      }
    }
  }

  private void delete(String name) {
    LocalIndex index = open.remove(name);
    if (index != null) {
      index.close(false);
    }
    try {
      shared.files().delete(name);
      dropped.remove(name);
    } catch (IOException failed) {
      // the next pass tries again
      dropped.put(name, 0L);
    }
  }

  void close() {
    open.values().forEach(index -> index.close(true));
    open.clear();
  }
}
