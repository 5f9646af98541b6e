// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.advice;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.index.KeyMeter;
import io.tapdb.engine.plan.IndexScan;
import io.tapdb.engine.plan.KeySeeker;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.query.SearchExample;
import io.tapdb.engine.store.KeyRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The keys that an index has for the documents of a sample; for fewer, if they have very many. */
final class SampleKeys implements KeyMeter {
  /** No further document is taken beyond this, and none may have as much again. */
  private static final long ENOUGH_BYTES = 8 << 20;

  /** A key in a list, without its bytes. */
  private static final int KEY_BYTES = 96;

  private static final Comparator<IndexKeys.Key> ORDER =
      Comparator.comparing(IndexKeys.Key::bytes, Arrays::compareUnsigned);

  private final List<IndexKeys.Key> keys = new ArrayList<>();
  private final ScanContext context;
  private final double weight;
  private final int taken;
  private long multikey;
  private long bytes;

  /**
   * Computes the keys.
   *
   * @param context holds their memory
   * @throws TapdbException if a document cannot be in the index, or has too many keys
   */
  SampleKeys(IndexEntry index, DocumentSample sample, ScanContext context) {
    this.context = context;
    List<Doc> documents = sample.documents();
    int next = 0;
    while (next < documents.size() && bytes < ENOUGH_BYTES) {
      IndexKeys more = index.keysOf(documents.get(next++), this);
      multikey |= more.multikey();
      keys.addAll(more.keys());
    }
    keys.sort(ORDER);
    this.taken = Math.max(1, next);
    this.weight = sample.weight() * documents.size() / taken;
  }

  @Override
  public void add(int length) {
    bytes += (long) KEY_BYTES + length;
    if (bytes > 2 * ENOUGH_BYTES) {
      throw new TapdbException(ErrorCode.CANNOT_BUILD_INDEX_KEYS, "a document has too many keys");
    }
    context.hold((long) KEY_BYTES + length);
  }

  @Override
  public WorkMeter work() {
    return context.operation().meter();
  }

  /** The keys to one decimal, and their bytes with the ids of their records. */
  NewIndex.WriteCost writeCost() {
    long all = keys.stream().mapToLong(key -> (long) key.bytes().length + Long.BYTES).sum();
    return new NewIndex.WriteCost(Math.round(10.0 * keys.size() / taken) / 10.0, all / taken);
  }

  /** The bits of the fields that have arrays. */
  long multikey() {
    return multikey;
  }

  /**
   * The work of a scan over all documents that the sample stands for. Each key in its ranges
   * counts, and a document for each key that is within its bounds.
   */
  double workOf(IndexScan scan) {
    long outside = 0;
    List<IndexKeys.Key> within = new ArrayList<>();
    try (QueryMemory.Part memory = context.memory().part("the bounds of a plan")) {
      KeySeeker seeker = new KeySeeker(scan.bounds(), scan.index().fields(), false, memory);
      for (KeyRange range : scan.bounds().ranges()) {
        work().step();
        // no key is equal to a bound
        int at = -Collections.binarySearch(keys, new IndexKeys.Key(range.low(), null), ORDER) - 1;
        for (; at < keys.size() && range.contains(keys.get(at).bytes()); at++) {
          IndexKeys.Key key = keys.get(at);
          if (seeker.boundAfter(key.bytes(), key.types()) == null) {
            within.add(key);
          } else {
            outside++;
          }
        }
      }
    }
    double rows = scan.jumps() == null ? within.size() * weight : values(within, scan);
    return outside * weight + SearchExample.WORK_PER_ROW * rows;
  }

  /**
   * How many values a scan jumps to at most. A value that the sample has only once may be the value
   * of only one document, and so stands for as many values as a document does for documents.
   */
  private double values(List<IndexKeys.Key> within, IndexScan scan) {
    Map<ByteBuffer, Integer> counts = new HashMap<>();
    long nulls = 0;
    for (IndexKeys.Key key : within) {
      KeyReader values = new KeyReader(key.bytes(), key.types());
      int start = 0;
      int end = 0;
      for (IndexField field : scan.index().fields().subList(0, scan.jumps().fields())) {
        start = end;
        end = values.skip(field.descending());
      }
      // null takes one byte, and only its document tells it from a missing field
      if (scan.jumps().ofElements() && end - start == 1 && isNull(key.bytes()[start], scan)) {
        nulls++;
      } else {
        counts.merge(ByteBuffer.wrap(key.bytes(), 0, end), 1, Integer::sum);
      }
    }
    return nulls * weight + counts.values().stream().mapToDouble(n -> n == 1 ? weight : 1).sum();
  }

  private static boolean isNull(byte value, IndexScan scan) {
    IndexField field = scan.index().fields().get(scan.jumps().fields() - 1);
    return new KeyReader(new byte[] {value}, new byte[0]).next(field.descending()).isNullish();
  }
}
