// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.batch.VectorOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.table.LongPages;
import java.util.ArrayList;
import java.util.List;

/**
 * The {@link MinMaxFold}s or {@link FirstLastFold}s of many groups. A value that does not fit 64
 * bits is an object, since it may be replaced any number of times.
 */
final class PickArray implements FoldArray {
  enum Rule {
    LEAST,
    GREATEST,
    FIRST,
    LAST
  }

  private static final int OBJECT_BYTES = 64;

  /**
   * The words of a group: its type with this flag, its bits, and its place among the objects plus
   * 1.
   */
  private static final int PICKED = 0x100;

  private static final int TYPE = 0;
  private static final int BITS = 1;
  private static final int PLACE = 2;

  private final Rule rule;
  private final Collation collation;
  private final LongPages states = new LongPages(3);
  private final List<Value> objects = new ArrayList<>();

  PickArray(Rule rule, Collation collation) {
    this.rule = rule;
    this.collation = collation;
  }

  @Override
  public void reserve(int groups) {
    states.reserve(groups);
  }

  @Override
  public int bytesPerGroup() {
    return 3 * Long.BYTES;
  }

  @Override
  public long maxGrowth(ValueVector values) {
    return values.dictionary().isEmpty()
        ? 0
        : values.valueBytes() + (long) OBJECT_BYTES * values.size();
  }

  @Override
  public long add(int group, Value value) {
    boolean isNew = states.get(group, TYPE) == 0;
    boolean replaces =
        switch (rule) {
          case FIRST -> isNew;
          case LAST -> true;
          case LEAST ->
              !value.isNullish() && (isNew || collation.compare(value, picked(group)) < 0);
          case GREATEST ->
              !value.isNullish() && (isNew || collation.compare(value, picked(group)) > 0);
        };
    return replaces ? pick(group, value) : 0;
  }

  @Override
  public long addAll(int[] groups, ValueVector values, int from, int to) {
    long grown = 0;
    for (int row = from; row < to; row++) {
      long[] page = states.page(groups[row]);
      int at = states.offset(groups[row]);
      byte type = values.type(row);
      long bits = values.bits(row);
      if (page[at + TYPE] == (PICKED | type) && isOrderedByBits(type, bits, page[at + BITS])) {
        if (rule == Rule.LAST
            || (rule == Rule.LEAST && bits < page[at + BITS])
            || (rule == Rule.GREATEST && bits > page[at + BITS])) {
          page[at + BITS] = bits;
        }
      } else if (rule != Rule.FIRST || page[at + TYPE] == 0) {
        grown += add(groups[row], values.value(row));
      }
    }
    return grown;
  }

  /** The bits of doubles are in their order from 0 to infinity. */
  private static boolean isOrderedByBits(byte type, long a, long b) {
    return type == BsonTypes.DOUBLE
        ? (a | b) >= 0 && Math.max(a, b) <= Double.doubleToRawLongBits(Double.POSITIVE_INFINITY)
        : VectorOrder.isInteger(type) || type == BsonTypes.DATE;
  }

  private long pick(int group, Value value) {
    boolean isInline = ValueVector.isInline(value.type());
    states.set(group, TYPE, PICKED | (value.type() & 0xff));
    states.set(group, BITS, isInline ? ValueVector.bitsOf(value) : 0);
    Value object = isInline ? Value.MISSING : value.detached();
    int place = (int) states.get(group, PLACE) - 1;
    if (place >= 0) {
      return (long) object.length() - objects.set(place, object).length();
    } else if (isInline) {
      return 0;
    }
    objects.add(object);
    states.set(group, PLACE, objects.size());
    return (long) OBJECT_BYTES + object.length();
  }

  private Value picked(int group) {
    byte type = (byte) states.get(group, TYPE);
    return ValueVector.isInline(type)
        ? ValueVector.valueOf(type, states.get(group, BITS))
        : objects.get((int) states.get(group, PLACE) - 1);
  }

  @Override
  public ValueAccumulator.ValueFold take(int group) {
    ValueAccumulator.ValueFold fold =
        switch (rule) {
          case FIRST, LAST -> new FirstLastFold(rule == Rule.FIRST);
          case LEAST, GREATEST -> new MinMaxFold(rule == Rule.LEAST ? -1 : 1, collation);
        };
    if (states.get(group, TYPE) != 0) {
      fold.add(picked(group));
    }
    return fold;
  }
}
