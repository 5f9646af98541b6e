// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Values by a text and the record that they come from. Immutable; a change shares nearly everything
 * with the index before it.
 */
final class RecordIndex<V> {
  private record Key(String text, long recordId) {}

  private static final Comparator<Key> ORDER =
      Comparator.comparing(Key::text).thenComparingLong(Key::recordId);

  private final PSortedMap<Key, V> entries;

  private RecordIndex(PSortedMap<Key, V> entries) {
    this.entries = entries;
  }

  static <V> RecordIndex<V> empty() {
    return new RecordIndex<>(TreePMap.<Key, V>empty(ORDER));
  }

  /** This index with an entry added, or else removed. */
  RecordIndex<V> with(String text, long recordId, V value, boolean isAdded) {
    Key key = new Key(text, recordId);
    return new RecordIndex<>(isAdded ? entries.plus(key, value) : entries.minus(key));
  }

  /** The value of the newest record with that text, or null. */
  V last(String text) {
    Map.Entry<Key, V> found = entries.floorEntry(new Key(text, Long.MAX_VALUE));
    return found != null && found.getKey().text().equals(text) ? found.getValue() : null;
  }

  /** The values of all records with that text, the oldest first. */
  Stream<V> all(String text) {
    return having(text).map(Map.Entry::getValue);
  }

  Stream<Long> recordIds(String text) {
    return having(text).map(entry -> entry.getKey().recordId());
  }

  private Stream<Map.Entry<Key, V>> having(String text) {
    return Stream.iterate(
        entries.ceilingEntry(new Key(text, 0)),
        entry -> entry != null && entry.getKey().text().equals(text),
        entry -> entries.higherEntry(entry.getKey()));
  }
}
