// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.isSet;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * A part of a collection: by {@code _id} in the order of its index, or of a time series by time.
 *
 * @param from included; missing for the beginning
 * @param to excluded; missing for the end
 * @param isTail whether it begins at what was the last document, so that one read is enough: later
 *     ones come as changes
 */
public record Range(Value from, Value to, boolean isTail) {
  /** A whole collection. */
  public static final Range ALL = new Range(Value.MISSING, Value.MISSING, false);

  /** The ranges before, between and after ascending values. */
  static List<Range> cutAt(List<Value> cuts) {
    List<Range> ranges = new ArrayList<>();
    Value from = Value.MISSING;
    for (Value cut : cuts) {
      if (!cut.sameBytes(from)) {
        ranges.add(new Range(from, cut, false));
        from = cut;
      }
    }
    ranges.add(new Range(from, Value.MISSING, true));
    return ranges;
  }

  /** Reads the stored form. */
  public static Range of(Doc stored) {
    return new Range(stored.get("from"), stored.get("to"), isSet(stored, "tail"));
  }

  /** The stored form. */
  public Doc toDoc() {
    return doc("from", from, "to", to, "tail", isTail);
  }

  /** Its measurements, if it is of a time series. */
  public Slice slice(String timeField) {
    Doc times =
        Slice.between(
            from.isMissing() ? Long.MIN_VALUE : from.int64(),
            to.isMissing() ? Long.MAX_VALUE : to.int64() - 1);
    return new Slice(
        List.of(from.isMissing() && to.isMissing() ? Doc.EMPTY : doc(timeField, times)));
  }

  /** The options of a {@code find}. Unlike a filter, bounds of the index span all types. */
  Doc byId() {
    if (from.sameBytes(Value.MAX_KEY)) {
      // MongoDB refuses a lower bound that nothing is above
      return doc("filter", doc("_id", from));
    }
    Doc index = doc("_id", 1);
    return doc(
        "hint",
        index,
        "sort",
        index,
        "min",
        from.isMissing() ? null : doc("_id", from),
        "max",
        to.isMissing() ? null : doc("_id", to));
  }
}
