// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import io.tapdb.invariant.io.LargeBuffers;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The large entries of one segment that some reader holds, so that all readers have the same copy.
 * It keeps none of them alive. Thread-safe.
 */
final class SharedPayloads {
  /** After a truncation, another record has the same offset. */
  private record Place(long offset, int checksum) {}

  private final Map<Place, WeakReference<byte[]>> copies = new ConcurrentHashMap<>();

  /** The payload of the large record that the reader is at. */
  byte[] of(RecordReader record) throws IOException {
    Place place = new Place(record.offset(), record.checksum());
    byte[] known = find(place);
    // no lock is held while it waits for memory
    return known != null
        ? known
        : LargeBuffers.take(record.payloadBytes(), record::shrink, () -> load(place, record));
  }

  private byte[] find(Place place) {
    WeakReference<byte[]> copy = copies.get(place);
    return copy == null ? null : copy.get();
  }

  private synchronized byte[] load(Place place, RecordReader record) throws IOException {
    byte[] payload = find(place);
    if (payload == null) {
      copies.values().removeIf(each -> each.refersTo(null));
      payload = record.loadPayload();
      copies.put(place, new WeakReference<>(payload));
    }
    return payload;
  }
}
