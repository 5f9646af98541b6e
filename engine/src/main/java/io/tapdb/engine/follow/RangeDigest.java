// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.link.LinkPosition;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** A checksum of documents and their record ids, computed alike at an origin and at a target. */
public final class RangeDigest {
  private final MessageDigest digest;

  public RangeDigest() {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException everyPlatformHasIt) {
      throw new IllegalStateException(everyPlatformHasIt);
    }
  }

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
    digest.update(Tables.recordKey(recordId));
    digest.update(document.bytes(), document.offset(), document.length());
  }

  /** The checksum of what has been added; the next one begins empty. */
  public byte[] finish() {
    return digest.digest();
  }
}
