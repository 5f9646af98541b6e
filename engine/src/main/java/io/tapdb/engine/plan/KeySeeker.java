// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.store.KeyRange;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tests the fields of a key that the {@linkplain IndexBounds#ranges ranges} of a scan leave open,
 * and finds the next key that can be within the bounds. It compares bytes, so it also serves keys
 * whose values cannot be read back. Belongs to one running scan.
 */
public final class KeySeeker {
  /** An encoded interval in its map, without its bytes. */
  private static final int ENTRY_BYTES = 128;

  private final IndexBounds bounds;
  private final List<IndexField> fields;
  private final boolean backward;
  private final QueryMemory.Part memory;

  /** The intervals that have been compared, by field and position; a list may have millions. */
  private final Map<Long, KeyRange> encoded = new HashMap<>();

  /** Creates a seeker that holds what it has compared in that memory. */
  public KeySeeker(
      IndexBounds bounds, List<IndexField> fields, boolean backward, QueryMemory.Part memory) {
    this.bounds = bounds;
    this.fields = fields;
    this.backward = backward;
    this.memory = memory;
  }

  /** The bound at which the scan goes on after a key outside the bounds; null for one inside. */
  public byte[] boundAfter(byte[] key, byte[] types) {
    return boundAfter(key, types, bounds.ranged());
  }

  /** Whether all fields of a key are within their bounds, also those that the ranges cover. */
  public boolean allows(IndexKeys.Key key) {
    return boundAfter(key.bytes(), key.types(), 0) == null;
  }

  private byte[] boundAfter(byte[] key, byte[] types, int firstField) {
    KeyReader values = new KeyReader(key, types);
    int start = 0;
    for (int field = 0; field < bounds.limited(); field++) {
      start = field == 0 ? 0 : values.skip(fields.get(field - 1).descending());
      if (field < firstField || bounds.fields().get(field) == null) {
        continue;
      }
      KeyRange next = nearest(field, key, start);
      if (next == null) {
        KeyRange rest = IndexBounds.startingWith(Arrays.copyOf(key, start));
        return backward ? rest.low() : rest.high();
      }
      if (backward ? compare(key, start, next.high()) >= 0 : compare(key, start, next.low()) < 0) {
        KeyWriter bound = new KeyWriter().raw(Arrays.copyOf(key, start));
        return bound.raw(backward ? next.high() : next.low()).toByteArray();
      }
    }
    return null;
  }

  /** The first interval of a field that the scan has not passed with this key; null if none. */
  private KeyRange nearest(int field, byte[] key, int start) {
    int count = bounds.fields().get(field).list().size();
    int from = 0;
    int to = count;
    while (from < to) {
      int middle = (from + to) >>> 1;
      KeyRange range = range(field, middle);
      if (compare(key, start, backward ? range.low() : range.high()) >= 0) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    int at = backward ? from - 1 : from;
    return at < 0 || at == count ? null : range(field, at);
  }

  private static int compare(byte[] key, int start, byte[] bound) {
    return Arrays.compareUnsigned(key, start, key.length, bound, 0, bound.length);
  }

  private KeyRange range(int field, int position) {
    long place = (long) position * fields.size() + field;
    KeyRange range = encoded.get(place);
    if (range == null) {
      range = bounds.ofField(field, position);
      memory.add((long) ENTRY_BYTES + range.low().length + range.high().length);
      encoded.put(place, range);
    }
    return range;
  }
}
