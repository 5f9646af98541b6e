// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.filter.Interval;
import io.tapdb.document.filter.Intervals;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.request.KeyRequest;
import io.tapdb.engine.store.KeyRange;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * The ranges of keys that an index scan has to read.
 *
 * <p>There is one range for each combination of values of the leading fields with equality
 * conditions. The first field with a range condition is the last that bounds the keys; later fields
 * are tested on each key.
 */
public final class IndexBounds {
  /** With more ranges than this, seeking to each does not pay off. */
  private static final int MAX_RANGES = 500;

  private final IndexEntry index;
  private final List<Intervals> fields;
  private final Doc given;
  private final KeyRange givenRange;
  private final int bounded;

  /**
   * The keys with the allowed values.
   *
   * @param fields the allowed values of each field of the index, null for any
   */
  public IndexBounds(IndexEntry index, List<Intervals> fields) {
    this.index = index;
    this.fields = fields;
    this.given = null;
    this.givenRange = null;
    this.bounded = countBounded();
  }

  /**
   * The part of an index between two keys given by a user.
   *
   * @throws TapdbException when they are not keys of this index, or in the wrong order
   */
  public IndexBounds(IndexEntry index, KeyRequest keys, WorkMeter meter) {
    this.index = index;
    this.fields = Collections.nCopies(index.fields().size(), null);
    byte[] low = keys.min().isEmpty() ? null : before(keys.min(), meter);
    byte[] high = keys.max().isEmpty() ? null : before(keys.max(), meter);
    if (low != null && high != null && Arrays.compareUnsigned(low, high) >= 0) {
      throw new TapdbException(
          ErrorCode.KEY_BOUNDS_REVERSED,
          "The value provided for min() does not come before the value provided for max().");
    }
    this.bounded = 0;
    this.givenRange = new KeyRange(low, high);
    this.given =
        new DocWriter()
            .put("startKey", keys.min())
            .put("startKeyInclusive", true)
            .put("endKey", keys.max())
            .put("endKeyInclusive", false)
            .build();
  }

  private byte[] before(Doc key, WorkMeter meter) {
    KeyWriter bound = new KeyWriter();
    FieldCursor value = key.fields();
    for (IndexField field : index.fields()) {
      if (!value.next() || !value.nameIs(field.path().text())) {
        throw ofOtherIndex();
      }
      bound.add(index.collation().metered(meter).comparable(value.value()), field.descending());
    }
    if (value.next()) {
      throw ofOtherIndex();
    }
    return bound.before().toByteArray();
  }

  private static TapdbException ofOtherIndex() {
    return new TapdbException(
        ErrorCode.KEY_BOUNDS_OF_OTHER_INDEX, "The index chosen is not compatible with min/max");
  }

  private int countBounded() {
    long combinations = 1;
    for (int i = 0; i < fields.size(); i++) {
      Intervals intervals = fields.get(i);
      if (intervals == null) {
        return i;
      }
      combinations *= Math.max(1, intervals.list().size());
      if (combinations > MAX_RANGES && i > 0) {
        return i;
      }
      if (!intervals.arePoints()) {
        return i + 1;
      }
    }
    return fields.size();
  }

  /** The range with that number, in key order; the last bounded field varies fastest. */
  private KeyRange rangeAt(int number, int count) {
    KeyWriter prefix = new KeyWriter();
    int stride = count;
    for (int field = 0; field < bounded; field++) {
      boolean descending = index.fields().get(field).descending();
      List<Interval> intervals = fields.get(field).list();
      stride /= intervals.size();
      int at = number / stride % intervals.size();
      Interval interval = intervals.get(descending ? intervals.size() - 1 - at : at);
      if (!interval.isPoint()) {
        return range(prefix.toByteArray(), interval, descending);
      }
      prefix.add(interval.low(), descending);
    }
    return startingWith(prefix.toByteArray());
  }

  /** All keys whose first values have that encoding. */
  static KeyRange startingWith(byte[] prefix) {
    return new KeyRange(
        new KeyWriter().raw(prefix).before().toByteArray(),
        new KeyWriter().raw(prefix).after().toByteArray());
  }

  private static KeyRange range(byte[] prefix, Interval interval, boolean descending) {
    KeyWriter low = new KeyWriter().raw(prefix);
    KeyWriter high = new KeyWriter().raw(prefix);
    if (descending) {
      low.add(interval.high(), true);
      high.add(interval.low(), true);
      close(low, interval.highInclusive(), high, interval.lowInclusive());
    } else {
      low.add(interval.low(), false);
      high.add(interval.high(), false);
      close(low, interval.lowInclusive(), high, interval.highInclusive());
    }
    return new KeyRange(low.toByteArray(), high.toByteArray());
  }

  private static void close(
      KeyWriter low, boolean lowInclusive, KeyWriter high, boolean highInclusive) {
    if (lowInclusive) {
      low.before();
    } else {
      low.after();
    }
    if (highInclusive) {
      high.after();
    } else {
      high.before();
    }
  }

  /** The ranges, in key order and without overlaps. Each is computed when it is asked for. */
  List<KeyRange> ranges() {
    if (givenRange != null) {
      return List.of(givenRange);
    }
    int product = 1;
    for (Intervals field : fields.subList(0, bounded)) {
      product *= field.list().size();
    }
    int count = product;
    return new AbstractList<>() {
      @Override
      public KeyRange get(int number) {
        return rangeAt(Objects.checkIndex(number, count), count);
      }

      @Override
      public int size() {
        return count;
      }
    };
  }

  public boolean isOneRange() {
    return fields.subList(0, bounded).stream().allMatch(each -> each.list().size() == 1);
  }

  /** The bounds given by a user, as shown by {@code explain}, or null. */
  public Doc given() {
    return given;
  }

  /** The number of leading fields for which the ranges match their intervals exactly. */
  public int bounded() {
    return bounded;
  }

  /** The allowed values of each field, null for any. */
  public List<Intervals> fields() {
    return fields;
  }

  /** Whether the field has the same single value in all ranges. */
  public boolean isConstant(int field) {
    Intervals intervals = field < bounded ? fields.get(field) : null;
    return intervals != null
        && intervals.list().size() == 1
        && intervals.list().getFirst().isPoint();
  }
}
