// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import static io.tapdb.document.TimestampOrder.isAfter;
import static io.tapdb.document.TimestampOrder.later;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.TimestampOrder;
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
 * opened when it is first needed, and its files go once nothing can bring it back. Outdated files
 * are replaced like an earlier version. Thread-safe.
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
    found.addAll(shared.files().listed());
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
    if (!isKnown(handle)) {
      add(handle);
    }
    return opened(SearchIndexHandle.prefix(now, newest));
  }

  /** Whether that version is refused, or open in any generation. */
  private boolean isKnown(SearchIndexHandle first) {
    String name = first.name();
    return open.containsKey(name)
        || refused.containsKey(name)
        || !open.subMap(name + '-', name + "-~").isEmpty();
  }

  private List<LocalIndex> opened(String prefix) {
    List<LocalIndex> versions = new ArrayList<>(open.subMap(prefix, prefix + '~').values());
    versions.sort(
        Comparator.comparing(LocalIndex::handle, SearchIndexHandle.OLDEST_FIRST.reversed()));
    return versions;
  }

  /** Has the files of that name checked soon, if they are in use. */
  void suspect(String name) {
    LocalIndex index = open.get(name);
    if (index != null) {
      index.suspect();
    }
  }

  /** The states of the {@link #versions}, and of one that is refused. */
  List<VersionStatus> status(CollectionEntry collection, SearchIndexEntry index) {
    List<VersionStatus> all = new ArrayList<>();
    versions(collection, index).forEach(version -> all.add(version.status()));
    String refusal = refusal(collection, index);
    if (refusal != null) {
      all.addFirst(
          new VersionStatus(
              index, false, refusal, 0, 0, 0, LeftOut.NONE, 0, 0, false, false, null));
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
      SearchIndexHandle same = handle.withGeneration(SearchIndexHandle.generationIn(name));
      if (name.equals(same.name())) {
        addOne(same);
      } else {
        addEarlier(handle, name);
      }
    }
    if (!isKnown(handle)) {
      addOne(handle);
    }
    // a query may add an index that has been dropped meanwhile
    followed = null;
  }

  /** Only its files know the definition of a version that a restart has found still in use. */
  private void addEarlier(SearchIndexHandle newest, String name) {
    try {
      Doc note = shared.files().note(name);
      if (!note.isEmpty() && Watermarks.in(note).isBuilt()) {
        SearchIndexEntry index = Watermarks.indexIn(note);
        if (index.version() < newest.index().version()) {
          addOne(
              new SearchIndexHandle(
                  shared, newest.collection(), index, SearchIndexHandle.generationIn(name)));
        }
      }
    } catch (IOException unreadable) {
      // it is deleted as a leftover
    }
  }

  private void addOne(SearchIndexHandle handle) {
    String name = handle.name();
    if (!open.containsKey(name) && !refused.containsKey(name)) {
      try {
        LocalIndex index = new LocalIndex(handle, historyBefore(handle));
        index.holdBack(predecessor(handle) != null);
        open.put(name, index);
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
            .reduce(handle.index().since(), TimestampOrder::earlier);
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
        .filter(name -> !isAfter(dropped.get(name), stable))
        .forEach(this::delete);
    for (LocalIndex index : open.values()) {
      if (index.isHeldBack()) {
        // its predecessor goes a pass later, after the queries that have just chosen it
        index.holdBack(!canTakeOver(index));
      } else if (index.handle().index().version() > 0 || index.handle().generation() > 0) {
        retireBefore(index);
      }
      if (index.files().isOutdated()) {
        replace(index);
      }
    }
    hasLeftovers = !dropped.isEmpty();
  }

  /**
   * Begins the next generation, unless a newer one or a newer version is on its way. It is not
   * urgent, so it waits for other replacements, and for room for itself and a merge.
   */
  private synchronized void replace(LocalIndex outdated) {
    SearchIndexHandle handle = outdated.handle();
    if (versions(handle.collection(), handle.index()).indexOf(outdated) == 0
        && all().stream().noneMatch(LocalIndex::isHeldBack)
        && shared.files().hasRoomFor(2 * outdated.status().diskBytes())) {
      handle.report(SearchEvents.Kind.OUTDATED, "");
      addOne(handle.withGeneration(handle.generation() + 1));
      followed = null;
    }
  }

  /** Deletes the files that have anything of after that timestamp; by the indexer. */
  void discardAfter(long timestamp) {
    for (String name : shared.files().listed()) {
      try {
        Doc note = shared.files().note(name);
        if (!note.isEmpty() && isAfter(Watermarks.in(note).newest(), timestamp)) {
          delete(name);
        }
      } catch (IOException unreadable) {
        delete(name);
      }
    }
    followed = null;
  }

  /** The generation before that one; null unless it is open. */
  private LocalIndex predecessor(SearchIndexHandle handle) {
    return handle.generation() == 0
        ? null
        : open.get(handle.withGeneration(handle.generation() - 1).name());
  }

  /** Nobody waits for a new generation, so it takes over when merges have made it as fast. */
  private boolean canTakeOver(LocalIndex index) {
    LocalIndex old = predecessor(index.handle());
    return old == null
        || !old.answers(Operation.UNSTOPPABLE)
        || (index.hasCaughtUp()
            && (!index.isMerging() || index.status().segments() < old.status().segments()));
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
    long now = later(shared.store().published().timestamp(), shared.catalogs().newest().version());
    names.forEach(name -> dropped.putIfAbsent(name, now));
  }

  /** Of earlier versions, only the newest that answers is needed, and only until this one does. */
  private void retireBefore(LocalIndex index) {
    SearchIndexHandle handle = index.handle();
    if (isAfter(handle.index().since(), shared.stable())) {
      return;
    }
    for (LocalIndex earlier :
        opened(SearchIndexHandle.prefix(handle.collection(), handle.index()))) {
      if (SearchIndexHandle.OLDEST_FIRST.compare(earlier.handle(), handle) < 0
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
