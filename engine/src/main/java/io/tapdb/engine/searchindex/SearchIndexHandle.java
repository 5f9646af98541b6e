// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import static io.tapdb.document.TimestampOrder.isAfter;
import static io.tapdb.document.TimestampOrder.isBefore;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies one version of a search index, and gives access to the records and changes of its
 * collection.
 *
 * @param collection the catalog entry when the handle was made; it may have been renamed since
 * @param generation how often outdated files of this version have been replaced
 */
record SearchIndexHandle(
    Shared shared, CollectionEntry collection, SearchIndexEntry index, int generation) {
  static final Comparator<SearchIndexHandle> OLDEST_FIRST =
      Comparator.comparingInt((SearchIndexHandle each) -> each.index().version())
          .thenComparingInt(SearchIndexHandle::generation);

  private static final Pattern GENERATION = Pattern.compile(".*_\\d+-(\\d{1,9})");

  SearchIndexHandle(Shared shared, CollectionEntry collection, SearchIndexEntry index) {
    this(shared, collection, index, 0);
  }

  /** The generation that a name of files stands for. */
  static int generationIn(String name) {
    Matcher found = GENERATION.matcher(name);
    return found.matches() ? Integer.parseInt(found.group(1)) : 0;
  }

  SearchIndexHandle withGeneration(int other) {
    return new SearchIndexHandle(shared, collection, index, other);
  }

  /** The name prefix of all versions of an index. No other index ever has the same prefix. */
  static String prefix(CollectionEntry collection, SearchIndexEntry index) {
    return collection.uuid() + "_" + index.table() + "_";
  }

  /** The name under which this version's files are stored. */
  String name() {
    return prefix(collection, index) + index.version() + (generation == 0 ? "" : "-" + generation);
  }

  /** The collection as it is now; null if it or the index has been dropped. */
  CollectionEntry present() {
    CollectionEntry now = shared.catalogs().newest().find(collection.uuid());
    return now != null && now.tables().contains(index.table()) ? now : null;
  }

  CollectionTotals totals() {
    return shared.store().published(collection.recordTable());
  }

  /** Whether the whole collection fits into an overlay. */
  boolean isSmall() {
    CollectionTotals totals = totals();
    return shared.settings().fits(totals.records(), totals.bytes());
  }

  /** The document of a record, or null. */
  Doc record(Snapshot snapshot, long recordId) {
    byte[] record = snapshot.record(collection.recordTable(), recordId);
    return record == null ? null : new Doc(record);
  }

  /** Scans the records with larger ids than {@code recordId}. */
  EntryCursor recordsAfter(Snapshot snapshot, long recordId) {
    return snapshot.scanOnce(
        collection.recordTable(), new KeyRange(Tables.recordKey(recordId + 1), null));
  }

  /** See {@link ChangeRows#read}. */
  ChangeRows changes(long after, long upTo, int enough) {
    return !isBefore(after, upTo) || !isAfter(totals().changed(), after)
        ? new ChangeRows(List.of(), 0, upTo)
        : ChangeRows.read(shared.store(), index.table(), after, upTo, enough);
  }

  void report(SearchEvents.Kind kind, String detail) {
    CollectionEntry now = Objects.requireNonNullElse(present(), collection);
    shared.events().happened(kind, now.namespace(), index.name(), detail);
  }

  @Override
  public String toString() {
    return "the search index '" + index.name() + "' of " + collection.namespace();
  }
}
