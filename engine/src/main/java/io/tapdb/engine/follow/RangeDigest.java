// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.link.LinkPosition;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * A checksum of documents and their record ids, computed alike at an origin and at a target. It
 * consists of CRC-32C and CRC-32: a cryptographic hash would take longer than reading the records.
 */
public final class RangeDigest {
  private final CRC32C first = new CRC32C();
  private final CRC32 second = new CRC32();

  /** The checksum of the records of a collection after one id and up to another. */
  public static byte[] of(Snapshot snapshot, CollectionEntry collection, long after, long upTo) {
    RangeDigest all = new RangeDigest();
    try (EntryCursor records = snapshot.scan(collection.recordTable(), keys(after, upTo), false)) {
      while (records.next()) {
        all.add(Tables.recordId(records.key()), new Doc(records.value()));
      }
    }
    return all.finish();
  }

  /** The keys of the records after one id and up to another. */
  static KeyRange keys(long after, long upTo) {
    return new KeyRange(
        Tables.recordKey(after + 1), upTo == LinkPosition.ALL ? null : Tables.recordKey(upTo + 1));
  }

  /** Adds the next document, in order of record ids. */
  public void add(long recordId, Doc document) {
    byte[] key = Tables.recordKey(recordId);
    add(key, 0, key.length);
    add(document.bytes(), document.offset(), document.length());
  }

  /** Adds the next entry of any table. */
  public void add(byte[] key, byte[] value) {
    byte[] lengths = Tables.recordKey(((long) key.length << Integer.SIZE) | value.length);
    add(lengths, 0, lengths.length);
    add(key, 0, key.length);
    add(value, 0, value.length);
  }

  private void add(byte[] bytes, int from, int length) {
    first.update(bytes, from, length);
    second.update(bytes, from, length);
  }

  /** The checksum of what has been added. */
  public byte[] finish() {
    return ByteBuffer.allocate(Long.BYTES)
        .putInt((int) first.getValue())
        .putInt((int) second.getValue())
        .array();
  }
}
