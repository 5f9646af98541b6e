// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import java.util.Arrays;
import java.util.Comparator;
import java.util.TreeMap;

/** The rows of {@link Densify}: before each input row, the steps that its partition lacks. */
final class DensifyRows extends TransformedRows {
  private static final int MAX_GENERATED = 500_000;
  private static final int OVERHEAD = 160;

  /** A partition, and the first step that it has no row for. */
  private static final class Series {
    private final Doc partition;
    private Value next;

    Series(Doc partition, Value next) {
      this.partition = partition;
      this.next = next;
    }
  }

  private final Densify stage;
  private final DensifyRange range;
  private final long memoryBytes;
  private final Variables variables;

  /**
   * The partitions that may get more rows. Even in rows sorted by partition these can be several,
   * because null and missing fields sort as equal.
   */
  private final TreeMap<Doc, Series> open;

  private long bytes;
  private int generated;
  private byte[] sortKey;
  private Value min;
  private Value greatest;

  /** The input row that is returned next, and its series once the earlier ones are complete. */
  private Doc waiting;

  private Series current;

  /** Its partition as that row spells it, which a collation lets differ from that of the series. */
  private Doc currentPartition;

  private boolean completing;
  private boolean ended;

  DensifyRows(Densify stage, Rows input, StageContext context) {
    super(input, context.operation());
    this.stage = stage;
    this.open = new TreeMap<>(Comparator.comparing(Value::of, stage.collation()));
    this.range = stage.range();
    this.memoryBytes = context.memoryBytes();
    this.variables = new Variables(context.operation());
    if (stage.partitionBy().isEmpty() && range.lower() != null) {
      // given bounds are filled even without input
      start(Doc.EMPTY, range.lower());
    }
  }

  @Override
  public Doc next() {
    if (waiting == null && !ended) {
      Doc next = pull();
      ended = next == null;
      waiting = ended ? null : next.compact();
      memory().resize(bytes + (ended ? 0 : waiting.length()));
      completing = ended || takeSortKey(waiting);
    }
    while (completing && !open.isEmpty()) {
      Series series = open.firstEntry().getValue();
      if (isInRange(series.next)) {
        return generate(series, series.partition);
      }
      bytes -= open.pollFirstEntry().getKey().length() + OVERHEAD;
    }
    completing = false;
    return ended ? null : upToWaiting();
  }

  /** Remembers the sort key of the row's partition; returns whether it is a new one. */
  private boolean takeSortKey(Doc row) {
    byte[] before = sortKey;
    sortKey = stage.partitionOrder() == null ? null : stage.partitionOrder().keyOf(row);
    return !Arrays.equals(before, sortKey);
  }

  /** Whether a step is within the bounds that all partitions share. */
  private boolean isInRange(Value value) {
    return range.full()
        ? BsonOrder.compare(value, greatest) <= 0
        : range.upper() != null && BsonOrder.compare(value, range.upper()) < 0;
  }

  private Doc upToWaiting() {
    Doc row = waiting;
    Value value = stage.field().valueIn(row);
    if (!value.isNullish()) {
      if (current == null) {
        currentPartition = stage.partitionOf(row, variables);
        current = seriesOf(currentPartition, value);
      }
      int order = BsonOrder.compare(current.next, value);
      if (order < 0 && (range.upper() == null || isInRange(current.next))) {
        return generate(current, currentPartition);
      }
      if (order == 0) {
        current.next = range.after(value);
      }
    }
    waiting = null;
    current = null;
    return row;
  }

  private Series seriesOf(Doc partition, Value value) {
    range.check(value);
    greatest = value.detached();
    if (min == null || !range.full()) {
      min = greatest;
    }

    Series series = open.get(partition);
    return series == null ? start(partition, range.lower() == null ? min : range.lower()) : series;
  }

  private Series start(Doc partition, Value first) {
    if (bytes > memoryBytes) {
      throw new TapdbException(
          QueryErrorCode.DENSIFY_TOO_LARGE,
          "the partitions of $densify exceed the memory limit of "
              + memoryBytes
              + " bytes; give the bounds instead of 'full'");
    }
    bytes += partition.length() + OVERHEAD;
    Series series = new Series(partition, first);
    open.put(partition, series);
    return series;
  }

  private Doc generate(Series series, Doc partition) {
    step();
    if (++generated > MAX_GENERATED) {
      throw new TapdbException(
          QueryErrorCode.DENSIFY_TOO_MANY,
          "$densify would generate more than "
              + MAX_GENERATED
              + " documents; use a larger step or a smaller range");
    }
    Value following = range.after(series.next);
    if (BsonOrder.equal(following, series.next)) {
      throw new TapdbException(
          QueryErrorCode.DENSIFY_TOO_MANY,
          "$densify would never end, because its step does not change the value " + following);
    }
    Doc row = FieldEdit.set(partition, stage.field(), series.next);
    series.next = following;
    return row;
  }
}
