// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The keys of one document in one index.
 *
 * @param keys in order, without duplicates
 * @param multikey a bit for each field with an array on its path; not 0 if there are several keys.
 *     An ordinary index also has the {@link FieldValues#NESTED} bits.
 */
public record IndexKeys(List<Key> keys, long multikey) {
  /** The keys of a document that is not in the index. */
  public static final IndexKeys NONE = new IndexKeys(List.of(), 0);

  /**
   * One key of an index.
   *
   * @param bytes the values with their end byte, without a record id
   * @param types the type bits: what the bytes lack to restore the exact values
   */
  public record Key(byte[] bytes, byte[] types) {}

  /** Collects the keys of one document. */
  public static final class Builder {
    private static final int MAX_BYTES = 64 << 20;
    private static final int KEY_OVERHEAD = 64;

    private final List<IndexField> fields;
    private final Collation collation;
    private final KeyMeter meter;
    private final KeyWriter writer = new KeyWriter();
    private final List<Key> keys = new ArrayList<>(1);
    private long bytes;

    /** A builder that applies a collation to the fields that hold their values. */
    public Builder(List<IndexField> fields, Collation collation, KeyMeter meter) {
      this.meter = meter;
      this.fields = fields;
      this.collation = meter.limiting(collation);
    }

    /** Adds a key, given a value for each field; a missing one is stored as null. */
    public void add(Value... values) {
      writer.reset();
      for (int i = 0; i < values.length; i++) {
        IndexField field = fields.get(i);
        Collation order = field.form() == IndexField.Form.VALUE ? collation : Collation.SIMPLE;
        order.write(writer, values[i], field.descending());
      }
      meter.add(writer.end().size());
      byte[] key = writer.toByteArray();
      if (meter.keeps(key, values)) {
        keys.add(new Key(key, writer.types()));
      }
      bytes += writer.size();
    }

    /** Like {@link #checkSize}, but admits the many small keys of a long array. */
    void checkBytes() {
      check(bytes);
    }

    /**
     * Refuses a document whose keys, each of which may repeat its values, have become too large.
     */
    public void checkSize() {
      check(bytes + (long) KEY_OVERHEAD * keys.size());
    }

    private static void check(long size) {
      if (size > MAX_BYTES) {
        throw new TapdbException(
            ErrorCode.CANNOT_BUILD_INDEX_KEYS,
            "the keys of a document in one index may have at most " + (MAX_BYTES >> 20) + " MiB");
      }
    }

    public IndexKeys build(long multikey) {
      if (keys.size() > 1) {
        removeDuplicates();
      }
      return new IndexKeys(keys, multikey);
    }

    private void removeDuplicates() {
      WorkMeter work = meter.work();
      keys.sort(
          (a, b) -> {
            work.count(1 + Math.min(a.bytes().length, b.bytes().length) / Long.BYTES);
            return Arrays.compareUnsigned(a.bytes(), b.bytes());
          });
      int kept = 0;
      for (Key key : keys) {
        if (kept == 0 || !Arrays.equals(key.bytes(), keys.get(kept - 1).bytes())) {
          keys.set(kept++, key);
        }
      }
      keys.subList(kept, keys.size()).clear();
    }
  }
}
