// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ValueMath;

/** A function of a window that moves forward over a partition; rows enter and leave it in order. */
abstract class Frame implements Column {
  final Partition partition;
  private final Bounds bounds;

  /** At the first row of the window; null if rows never leave. */
  private final Partition.Reader start;

  /** After the last row of the window. */
  private final Partition.Reader end;

  private long current = -1;
  private boolean changed = true;
  private Value result = Value.MISSING;

  Frame(Partition partition, Bounds bounds) {
    this.partition = partition;
    this.bounds = bounds;
    this.start = bounds.slides() ? partition.reader() : null;
    this.end = partition.reader();
  }

  /** Called before a row becomes part of the window. */
  abstract void enter(Doc row);

  /** Called after a row has left the window. */
  abstract void leave(Doc row);

  /** The value of the window; not called again until the window has changed. */
  abstract Value result();

  /** The number of rows in the window. */
  final long size() {
    return end.index() - (start == null ? 0 : start.index());
  }

  final boolean slides() {
    return start != null;
  }

  /** A temporary reader at the first row of a window that slides. */
  final Partition.Reader fromStart() {
    return start.copy();
  }

  /** A reader at the row that enters next. */
  final Partition.Reader fromEnd() {
    return end.copy();
  }

  @Override
  public final Value next(Doc row) {
    current++;
    Value base = bounds.field() == null ? null : checked(bounds.field().valueIn(row));
    if (start != null) {
      moveStart(limit(bounds.lower(), base));
    }
    Value limit = limit(bounds.upper(), base);
    while (end.hasRow() && compare(end, bounds.upper(), limit) <= 0) {
      enter(end.row());
      end.advance();
      changed = true;
    }
    if (changed) {
      result = partition.replace(result, result());
      changed = false;
    }
    return result;
  }

  private void moveStart(Value limit) {
    while (start.hasRow() && compare(start, bounds.lower(), limit) < 0) {
      if (size() == 0) {
        end.advance();
        start.advance();
      } else {
        Doc row = start.row();
        start.advance();
        leave(row);
        changed = true;
      }
    }
  }

  /** The value of the sort field at a bound, or null if the bound is not given by a value. */
  private Value limit(Bounds.Bound bound, Value base) {
    if (bound == null || bound.inRows()) {
      return null;
    }
    return bounds.unit() == null
        ? ValueMath.add(base, bound.distance())
        : bounds.unit().add(base, Numbers.toLong(bound.distance()));
  }

  /** Compares the place of a row with a bound. */
  private int compare(Partition.Reader place, Bounds.Bound bound, Value limit) {
    if (bound == null) {
      return -1;
    }
    return bound.inRows()
        ? Long.compare(place.index(), current + Numbers.toLong(bound.distance()))
        : BsonOrder.compare(bounds.field().valueIn(place.row()), limit);
  }

  private Value checked(Value base) {
    boolean date = base.type() == BsonTypes.DATE;
    if (bounds.unit() != null && !date) {
      throw new TapdbException(
          QueryErrorCode.WINDOW_RANGE_NOT_DATE,
          "a range with a 'unit' requires dates in the sort field, found "
              + BsonTypes.name(base.type()));
    }
    if (bounds.unit() == null && !base.isNumber()) {
      throw new TapdbException(
          date ? QueryErrorCode.WINDOW_RANGE_WITHOUT_UNIT : QueryErrorCode.WINDOW_RANGE_NOT_NUMBER,
          "a range without a 'unit' requires numbers in the sort field, found "
              + BsonTypes.name(base.type()));
    }
    return base;
  }
}
