// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.compare;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.UUID;

/**
 * The collections of a catalog as documents, with their names as {@code _id} and the names of their
 * indexes. The catalog's own rows would not do: what they say of arrays differs between members.
 */
final class CollectionRows implements EntryCursor {
  static final int KEY_BYTES = 2 * Long.BYTES;

  private final Catalog catalog;
  private final KeyRange range;
  private Iterator<CollectionEntry> rest;
  private CollectionEntry entry;

  CollectionRows(Catalog catalog, KeyRange range) {
    this.catalog = catalog;
    this.range = range;
    seek(range.low() == null ? new byte[KEY_BYTES] : range.low());
  }

  @Override
  public boolean next() {
    entry = rest.hasNext() ? rest.next() : null;
    return entry != null && range.contains(key());
  }

  /** UUIDs are ordered as signed numbers, and keys as unsigned ones. */
  @Override
  public byte[] key() {
    return ByteBuffer.allocate(KEY_BYTES)
        .putLong(entry.uuid().getMostSignificantBits() ^ Long.MIN_VALUE)
        .putLong(entry.uuid().getLeastSignificantBits() ^ Long.MIN_VALUE)
        .array();
  }

  @Override
  public byte[] value() {
    return new DocWriter()
        .put("_id", entry.namespace().toString())
        .putTexts("indexes", entry.shownIndexes().stream().map(IndexEntry::name).sorted().toList())
        .build()
        .toByteArray();
  }

  @Override
  public void seek(byte[] bound) {
    ByteBuffer bits = ByteBuffer.wrap(bound);
    UUID first = new UUID(bits.getLong() ^ Long.MIN_VALUE, bits.getLong() ^ Long.MIN_VALUE);
    rest = catalog.from(first).iterator();
  }
}
