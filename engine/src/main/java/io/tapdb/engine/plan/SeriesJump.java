// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Interval;
import java.util.Arrays;

/**
 * Finds how far a scan can jump from a series whose meta is a document with an unwanted value in
 * one field. The series that agree in all earlier fields are sorted by that one, so a condition on
 * the first field of the meta takes a few seeks, however many series there are.
 */
final class SeriesJump {
  private SeriesJump() {}

  /**
   * The bound at which to continue.
   *
   * @param meta the comparable meta of the series
   * @param failed a condition that it does not meet
   */
  static byte[] from(byte[] series, Value meta, SeriesFilter.Values failed, boolean backward) {
    FieldPath path = failed.condition().path();
    Value value =
        path.size() == 2 && meta.isDocument() ? meta.doc().get(path.part(1)) : Value.MISSING;
    if (value.isNullish() || value.isArray() || failed.allowed().contains(value)) {
      return SeriesBounds.past(series, backward);
    }
    KeyWriter bound =
        new KeyWriter().raw(Arrays.copyOf(series, startOfValue(meta.doc(), path.part(1))));
    Interval next = failed.allowed().nextFrom(value, backward);
    Value target = next == null ? null : backward ? next.high() : next.low();
    boolean after = !backward;
    // the type of a field comes before its name in a key, so other types are elsewhere
    if (target != null && BsonTypes.rank(target.type()) == BsonTypes.rank(value.type())) {
      bound.add(target, false);
      after = backward ? next.highInclusive() : !next.lowInclusive();
    }
    return (after ? bound.after() : bound).toByteArray();
  }

  /** Where the value of a field begins in the key of its document. */
  private static int startOfValue(Doc meta, String name) {
    DocWriter leading = new DocWriter(meta.length());
    FieldCursor field = meta.fields();
    while (field.next() && !field.nameIs(name)) {
      leading.copy(field);
    }
    // null, the end of the document and that of the key take one byte each
    return KeyWriter.keyOf(Value.of(leading.putNull(name).build())).length - 3;
  }
}
