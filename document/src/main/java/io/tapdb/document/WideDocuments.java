// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldIndex;
import io.tapdb.document.bson.Value;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;

/**
 * The documents with many fields that an operation is reading. Each lookup scans the fields before
 * its own, so a document that is asked for many of them gets a {@link FieldIndex}.
 *
 * <p>The request is charged for the most that the indexes have needed at once; without room it goes
 * on scanning. A cursor is not charged between its requests, so the collector may take them.
 */
final class WideDocuments {
  /** Making an index takes about as long as so many scans. */
  private static final int SCANS = 32;

  /** An expression may read several documents in turn, such as a row and a variable. */
  private static final int ARRAYS = 4;

  /** What is known about a document besides its index. Small ones are within the free step. */
  private static final int BYTES_PER_DOCUMENT = 128;

  private final Operation operation;
  private final WorkMeter meter;
  private WeakReference<Source[]> latest = new WeakReference<>(null);
  private int next;
  private Reservation payer;
  private long charged;

  /** The documents in one array of bytes, by their offsets: a row, and those nested in it. */
  private static final class Source {
    private final byte[] bytes;
    private final Map<Integer, Asked> documents = new HashMap<>();
    private long memory;

    Source(byte[] bytes) {
      this.bytes = bytes;
    }
  }

  private static final class Asked {
    private int times;
    private FieldIndex index;
  }

  WideDocuments(Operation operation, WorkMeter meter) {
    this.operation = operation;
    this.meter = meter;
  }

  /** The value of a field, or null if the caller has to scan for it. */
  synchronized Value find(Doc document, String name) {
    Source[] sources = sources();
    Source source = source(sources, document.bytes());
    Asked asked = source.documents.get(document.offset());
    if (asked == null) {
      if (!hasRoom(sources, source, BYTES_PER_DOCUMENT)) {
        return null;
      }
      asked = new Asked();
      source.documents.put(document.offset(), asked);
    }
    if (asked.index == null && ++asked.times % SCANS == 0) {
      meter.expect(document.length());
      if (hasRoom(sources, source, (long) FieldIndex.BYTES_PER_FIELD * document.size())) {
        asked.index = new FieldIndex(document);
      }
    }
    return asked.index == null ? null : asked.index.get(name);
  }

  private Source[] sources() {
    Source[] sources = latest.get();
    if (payer != operation.memory()) {
      payer = operation.memory();
      charged = 0;
      sources = null;
    }
    if (sources == null) {
      sources = new Source[ARRAYS];
      latest = new WeakReference<>(sources);
    }
    return sources;
  }

  private Source source(Source[] sources, byte[] bytes) {
    for (Source each : sources) {
      if (each != null && each.bytes == bytes) {
        return each;
      }
    }
    next = (next + 1) % ARRAYS;
    sources[next] = new Source(bytes);
    return sources[next];
  }

  /** Charges more memory for a source, in whole steps of which the first is free. */
  private boolean hasRoom(Source[] sources, Source growing, long more) {
    long total = more;
    for (Source each : sources) {
      total += each == null ? 0 : each.memory;
    }
    long due = total - total % QueryMemory.STEP_BYTES;
    if (due > charged) {
      if (!payer.tryGrowSparingly(due - charged)) {
        return false;
      }
      charged = due;
    }
    growing.memory += more;
    return true;
  }
}
