// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.sort;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells which rows of batches may be among the first of a sort, so that only those are read as
 * documents. It looks at a prefix of the first key: a row is dropped if as many rows as the sort
 * returns have a smaller one.
 */
final class TopRows implements BatchSink {
  /** With a larger limit, the heap would need an account. */
  private static final int MAX_LIMIT = 4096;

  /** The prefix of a row that only its document can place. */
  private static final long UNKNOWN = Long.MIN_VALUE;

  private static final int PREFIX_BYTES = 7;

  private final List<SortPattern.Part> parts;
  private final int limit;

  /** The smallest prefixes so far, the largest of them first. */
  private final PriorityQueue<Long> best = new PriorityQueue<>(Comparator.reverseOrder());

  private long bound = Long.MAX_VALUE;

  private TopRows(List<SortPattern.Part> parts, int limit) {
    // only two further parts can fail a row whose first is no array: as parallel arrays
    this.parts = parts.size() > 2 ? parts : parts.subList(0, 1);
    this.limit = limit;
  }

  /** Null if such a sort needs all rows as documents. */
  static TopRows of(SortPattern pattern, long limit) {
    boolean plain =
        !pattern.readsMetadata() && !pattern.isComputed() && pattern.collation().isSimple();
    return plain && limit <= MAX_LIMIT && !pattern.parts().isEmpty()
        ? new TopRows(pattern.parts(), (int) limit)
        : null;
  }

  @Override
  public List<String> stages() {
    return List.of("$sort");
  }

  @Override
  public Set<String> fields() {
    return parts.stream().map(part -> part.path().first()).collect(Collectors.toSet());
  }

  @Override
  public Prepared prepare(Batch batch) {
    batch.work().holdRows(batch.size());
    long[] prefixes = new long[batch.size()];
    for (SortPattern.Part part : parts) {
      ValueVector values = batch.values(part.path());
      boolean isFirst = part.equals(parts.getFirst());
      for (int row = 0; row < prefixes.length; row++) {
        if (values == null || values.type(row) == BsonTypes.ARRAY) {
          prefixes[row] = UNKNOWN;
        } else if (isFirst) {
          // halved, so that none is UNKNOWN
          prefixes[row] = (part.descending() ? ~prefix(values, row) : prefix(values, row)) >> 1;
        }
      }
    }
    return () -> mayBeFirst(prefixes);
  }

  private int[] mayBeFirst(long[] prefixes) {
    // rows often come in the order of the key or against it, so the better end goes first
    boolean backward = prefixes.length > 0 && prefixes[prefixes.length - 1] < prefixes[0];
    for (int i = 0; i < prefixes.length; i++) {
      long prefix = prefixes[backward ? prefixes.length - 1 - i : i];
      if (prefix < bound && prefix != UNKNOWN) {
        best.add(prefix);
        if (best.size() > limit) {
          best.remove();
        }
        bound = best.size() == limit ? best.element() : bound;
      }
    }
    boolean[] kept = new boolean[prefixes.length];
    for (int row = 0; row < kept.length; row++) {
      kept[row] = prefixes[row] <= bound;
    }
    return Selections.marked(kept, true);
  }

  /** The rank of the type and seven bytes; no greater value has a smaller prefix. */
  private static long prefix(ValueVector values, int row) {
    byte type = values.type(row);
    long head =
        switch (type) {
          case BsonTypes.INT32, BsonTypes.INT64, BsonTypes.DOUBLE, BsonTypes.DATE ->
              ofNumber(values.toDouble(row));
          case BsonTypes.DECIMAL128 -> ofNumber(Numbers.toDouble(values.value(row)));
          case BsonTypes.STRING, BsonTypes.SYMBOL -> ofBytes(values.value(row), Integer.BYTES);
          case BsonTypes.OBJECT_ID -> ofBytes(values.value(row), 0);
          default -> 0;
        };
    return (long) BsonTypes.rank(type) << (Byte.SIZE * PREFIX_BYTES) | head;
  }

  private static long ofNumber(double number) {
    // the sum makes 0 of -0
    long bits = Double.doubleToLongBits(number + 0.0);
    return Double.isNaN(number) ? 0 : (bits < 0 ? ~bits : bits | Long.MIN_VALUE) >>> Byte.SIZE;
  }

  private static long ofBytes(Value value, int from) {
    long head = 0;
    for (int at = from; at < from + PREFIX_BYTES; at++) {
      head =
          head << Byte.SIZE | (at < value.length() ? value.bytes()[value.offset() + at] & 0xff : 0);
    }
    return head;
  }
}
