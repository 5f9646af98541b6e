// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.column.SeriesKey;
import java.util.List;

/**
 * The key of a measurement in the stored order of its collection. Where other indexes store the
 * types of a key, this one stores the whole document.
 *
 * @param fields the meta field, if there is one, and the time field
 */
public record SeriesKeys(List<IndexField> fields, Collation collation) implements KeySource {
  /** A block holds the key beside the document, and must stay small enough for an initial sync. */
  private static final int MAX_SERIES_BYTES = 16 << 20;

  @Override
  public IndexKeys of(Doc document, KeyMeter meter) {
    String timeField = fields.getLast().path().text();
    Value time = document.get(timeField);
    if (time.type() != BsonTypes.DATE) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "'" + timeField + "' must be present and contain a valid BSON UTC datetime value");
    }
    Value meta = fields.size() == 1 ? Value.NULL : document.get(fields.getFirst().path().text());
    KeyWriter series = new KeyWriter();
    meter.limiting(collation).write(series, meta, false);
    meter.add(series.end().size() + Long.BYTES);
    if (series.size() > MAX_SERIES_BYTES && meter.mayRefuse()) {
      throw new TapdbException(
          ErrorCode.BSON_OBJECT_TOO_LARGE,
          "the meta value takes "
              + series.size()
              + " bytes as a key; the most is "
              + MAX_SERIES_BYTES);
    }
    byte[] key = SeriesKey.first(series.toByteArray(), time.int64());
    return new IndexKeys(
        List.of(new IndexKeys.Key(key, document.toByteArray())), meta.isArray() ? 1 : 0);
  }

  @Override
  public boolean sameKeys(Doc before, Doc after) {
    return false;
  }
}
