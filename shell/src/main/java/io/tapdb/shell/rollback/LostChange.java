// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.rollback;

import org.bson.BsonValue;
import org.bson.RawBsonDocument;

/**
 * What the writes that were rolled back had done to one document.
 *
 * @param before the document at the common point; null if it did not exist, or if the file does not
 *     say
 * @param after the version that was lost; null if it had been deleted
 */
record LostChange(Kind kind, RawBsonDocument before, RawBsonDocument after) {
  /** How much the file says about the change. */
  enum Kind {
    /** Both versions are as the file has them. */
    EXACT,
    /** An update or a delete, without the version before it; a delete has the {@code _id}. */
    WITHOUT_BEFORE,
    /** A version that may be a lost write, or be older than what the set has done since. */
    UNKNOWN
  }

  /** The name of the operation. */
  String op() {
    if (kind == Kind.UNKNOWN) {
      return "unknown";
    }
    return after == null ? "delete" : before == null && kind == Kind.EXACT ? "insert" : "update";
  }

  /** How the present document relates to a change. */
  enum Standing {
    /** It is as before the change. */
    UNTOUCHED,
    /** It is as after the change. */
    THERE,
    /** Somebody has written it since. */
    CHANGED
  }

  BsonValue id() {
    return (after == null ? before : after).get("_id");
  }

  long bytes() {
    return size(before) + size(after);
  }

  private static long size(RawBsonDocument document) {
    return document == null ? 0 : document.getByteBuffer().remaining();
  }

  /**
   * Compares byte by byte, so types and the order of fields count.
   *
   * @param present null if there is no such document
   */
  Standing standing(RawBsonDocument present) {
    if (isSame(present, after)) {
      return Standing.THERE;
    }
    return isSame(present, before) ? Standing.UNTOUCHED : Standing.CHANGED;
  }

  private static boolean isSame(RawBsonDocument one, RawBsonDocument other) {
    return (one == null || other == null)
        ? one == null && other == null
        : one.getByteBuffer().asNIO().equals(other.getByteBuffer().asNIO());
  }
}
