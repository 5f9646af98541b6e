// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.ByteRanges;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPicker;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.engine.store.EntryCursor;
import java.util.Set;

/**
 * Reads the records of a scan: of each the fields that the filter tests, and of a match those that
 * the query uses. Wherever picking fields fails or would not pay, it takes the whole record.
 */
final class RecordReader {
  /** A shorter record is copied faster than it is taken apart. */
  private static final int MIN_BYTES = 192;

  /** A longer record that is on the heap already is not copied again. */
  private static final int MAX_RECOPIED_BYTES = 32 << 10;

  private final Filter filter;
  private final WorkMeter meter;
  private final boolean usesNoField;

  /** Each is null if whole records are needed. */
  private final FieldPicker tested;

  private final FieldPicker used;

  /** The present record, once it is on the heap. */
  private byte[] whole;

  /**
   * Creates a reader.
   *
   * @param filter null accepts everything
   * @param testedFields the {@link #fieldsOf} the filter
   * @param usedFields the same for the rest of the query
   */
  RecordReader(Filter filter, Set<String> testedFields, Set<String> usedFields, WorkMeter meter) {
    this.filter = filter;
    this.meter = meter;
    this.usesNoField = usedFields != null && usedFields.isEmpty();
    this.tested = testedFields == null ? null : FieldPicker.ofFirst(testedFields);
    this.used = usedFields == null || usesNoField ? null : FieldPicker.ofAll(usedFields);
  }

  /** The fields to pick; null for whole records. */
  static Set<String> fieldsOf(Dependencies needed) {
    return needed.isWhole() || needed.paths().size() > FieldPicker.MAX_NAMES
        ? null
        : needed.fields();
  }

  /** A document with at least the used fields of the cursor's record; null unless that matches. */
  Doc match(EntryCursor records) {
    whole = null;
    if (filter != null && !filter.matches(read(records, tested))) {
      return null;
    }
    return usesNoField ? Doc.EMPTY : read(records, used);
  }

  /** The same for a record that is known to match. */
  Doc used(EntryCursor records) {
    whole = null;
    return read(records, used);
  }

  private Doc read(EntryCursor records, FieldPicker picker) {
    ByteRanges record = picker == null ? null : ranges(records);
    Doc fields = record == null || record.length() < MIN_BYTES ? null : picker.pick(record);
    if (fields == null) {
      return new Doc(whole(records));
    }
    meter.pass(picker.walked());
    return fields;
  }

  private ByteRanges ranges(EntryCursor records) {
    ByteRanges deferred = records.deferred();
    return deferred != null || whole(records).length > MAX_RECOPIED_BYTES
        ? deferred
        : ByteRanges.of(whole);
  }

  private byte[] whole(EntryCursor records) {
    if (whole == null) {
      whole = records.value();
    }
    return whole;
  }
}
