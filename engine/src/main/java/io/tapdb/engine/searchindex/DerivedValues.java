// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/**
 * What searches have made of whole small collections, such as maps of synonyms. A value is used as
 * long as its collection stays the same. Thread-safe.
 */
final class DerivedValues {
  /** The size of the largest collection that is read. */
  static final long MAX_SOURCE_BYTES = 16 << 20;

  /** A value is taken to be as large as its source, but at least this. */
  private static final int MIN_BYTES = 1024;

  private record Key(UUID collection, Object function) {}

  private record Derived(Object value, long timestamp, long bytes) {}

  private final Map<Key, Derived> leastRecentFirst = new LinkedHashMap<>(16, 0.75f, true);
  private volatile long bytes;

  /** The source is null if it does not exist. */
  @SuppressWarnings("unchecked") // a key stands for one function
  <T> T of(
      Snapshot snapshot,
      CollectionEntry source,
      Object function,
      Function<List<Doc>, T> derive,
      Operation operation) {
    if (source == null) {
      return derive.apply(List.of());
    }
    Key key = new Key(source.uuid(), function);
    Derived known = get(key);
    boolean isOwn = !snapshot.ownRecords(source.recordTable()).isEmpty();
    try (Snapshot committed = snapshot.duplicate().under(null);
        QueryMemory.Part memory = operation.queryMemory().part("synonyms")) {
      if (known != null && !isOwn && committed.isSameAt(source.recordTable(), known.timestamp())) {
        return (T) known.value();
      }
      List<Doc> documents = read(snapshot, source, memory, operation);
      T value = derive.apply(documents);
      if (!isOwn) {
        long size = MIN_BYTES + documents.stream().mapToLong(Doc::length).sum();
        put(key, new Derived(value, snapshot.timestamp(), size));
      }
      return value;
    }
  }

  private static List<Doc> read(
      Snapshot snapshot, CollectionEntry source, QueryMemory.Part memory, Operation operation) {
    List<Doc> documents = new ArrayList<>();
    long size = 0;
    try (EntryCursor records = snapshot.scan(source.recordTable(), KeyRange.ALL, false)) {
      while (records.next()) {
        operation.meter().step();
        documents.add(new Doc(records.value()));
        size += documents.getLast().length();
        if (size > MAX_SOURCE_BYTES) {
          throw new TapdbException(
              ErrorCode.UNKNOWN_ERROR,
              "the synonyms in " + source.namespace() + " exceed " + MAX_SOURCE_BYTES + " bytes");
        }
        memory.resize(3 * size);
      }
    }
    return documents;
  }

  private synchronized Derived get(Key key) {
    return leastRecentFirst.get(key);
  }

  private synchronized void put(Key key, Derived value) {
    Derived replaced = leastRecentFirst.put(key, value);
    long sum = bytes + value.bytes() - (replaced == null ? 0 : replaced.bytes());
    Iterator<Derived> oldest = leastRecentFirst.values().iterator();
    while (sum > MAX_SOURCE_BYTES && leastRecentFirst.size() > 1) {
      sum -= oldest.next().bytes();
      oldest.remove();
    }
    bytes = sum;
  }

  long bytes() {
    return bytes;
  }
}
