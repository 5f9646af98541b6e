// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.store.Tables;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The checksum of a range of records, by which two copies of a collection are compared. */
public final class RangeDigest {
  private final MessageDigest digest;

  public RangeDigest() {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException everyPlatformHasIt) {
      throw new IllegalStateException(everyPlatformHasIt);
    }
  }

  /** Adds the next record, in order of their ids. */
  public void add(long recordId, Doc document) {
    digest.update(Tables.recordKey(recordId));
    digest.update(document.bytes(), document.offset(), document.length());
  }

  /** The checksum, as a binary value. */
  public Value finish() {
    return Value.binary(0, digest.digest());
  }
}
