// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Interval;
import io.tapdb.document.filter.Intervals;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.index.WildcardKind;
import java.util.HexFormat;
import java.util.List;

/** Describes an index and its bounds for {@code explain}, in the form that tools parse. */
final class IndexText {
  /** The text of a long {@code $in} would be many times the size of its query. */
  private static final int MAX_BOUNDS_BYTES = 256 << 10;

  private IndexText() {}

  static void describe(IndexEntry index, IndexBounds bounds, boolean backward, DocWriter into) {
    into.put("keyPattern", keyPattern(index))
        .put("indexName", index.name())
        .put("collation", index.spec().get("collation"))
        .put("isMultiKey", index.isMultikey())
        .open("multiKeyPaths");
    for (int i = 0; i < index.fields().size(); i++) {
      IndexField field = index.fields().get(i);
      into.openArray(field.path().text());
      if (index.isMultikey(i) && field.form() == IndexField.Form.VALUE) {
        into.add(field.path().text());
      }
      into.close();
    }
    into.close()
        .put("isUnique", index.unique())
        .put("isSparse", index.sparse())
        .put("isPartial", index.isPartial())
        .put("indexVersion", 2)
        .put("direction", backward ? "backward" : "forward")
        .put(
            "indexBounds",
            bounds.given() == null ? bounds(index, bounds, backward) : bounds.given());
  }

  /** The pattern of a wildcard index shows the path for which it is used. */
  static Doc keyPattern(IndexEntry index) {
    if (!(index.definition().kind() instanceof WildcardKind)) {
      return index.keyPattern();
    }
    DocWriter pattern = new DocWriter();
    index.fields().forEach(field -> pattern.put(field.path().text(), field.descending() ? -1 : 1));
    return pattern.build();
  }

  private static Doc bounds(IndexEntry index, IndexBounds bounds, boolean backward) {
    DocWriter shown = new DocWriter();
    for (int i = 0; i < index.fields().size(); i++) {
      IndexField field = index.fields().get(i);
      Intervals intervals = bounds.fields().get(i);
      List<Interval> list = intervals == null ? List.of(Interval.ALL) : intervals.list();
      boolean collated = !index.collation().isSimple() && field.form() == IndexField.Form.VALUE;
      boolean down = field.descending() != backward;
      shown.openArray(field.path().text());
      int end = shown.size() + MAX_BOUNDS_BYTES;
      for (Interval each : down ? list.reversed() : list) {
        if (shown.size() > end) {
          shown.add("(truncated)");
          break;
        }
        shown.add(
            down
                ? text(each.highInclusive(), each.high(), each.low(), each.lowInclusive(), collated)
                : text(
                    each.lowInclusive(), each.low(), each.high(), each.highInclusive(), collated));
      }
      shown.close();
    }
    return shown.build();
  }

  private static String text(
      boolean withFirst, Value first, Value last, boolean withLast, boolean collated) {
    return (withFirst ? "[" : "(")
        + text(first, collated)
        + ", "
        + text(last, collated)
        + (withLast ? "]" : ")");
  }

  private static String text(Value value, boolean collated) {
    if (collated && value.isString() && value.length() > 5) {
      int end = value.offset() + value.length() - 1;
      return "CollationKey(0x"
          + HexFormat.of().formatHex(value.bytes(), value.offset() + 4, end)
          + ")";
    }
    return switch (value.type()) {
      case BsonTypes.MIN_KEY -> "MinKey";
      case BsonTypes.MAX_KEY -> "MaxKey";
      case BsonTypes.UNDEFINED -> "undefined";
      case BsonTypes.INT64 -> Long.toString(value.int64());
      case BsonTypes.DOUBLE ->
          Double.toString(value.float64()).replace("Infinity", "inf.0").replace("NaN", "nan.0");
      case BsonTypes.DATE -> "new Date(" + value.int64() + ")";
      case BsonTypes.OBJECT_ID -> "ObjectId('" + value.objectId().toHexString() + "')";
      default -> value.toString();
    };
  }
}
