// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;

/** Finds the target's document for a change of the origin, and writes it. */
sealed interface Placement permits ByRecordId, ByDocumentId {
  /** The collection that it writes. */
  TargetCollection target();

  /**
   * Repeats a change from the origin's log.
   *
   * @param copiedTo documents with larger record ids may be outdated
   * @throws TapdbException if it cannot be made
   */
  void change(OriginChange change, long copiedTo);

  /**
   * Makes the target have a document of the copy.
   *
   * @throws TapdbException if it cannot be written
   */
  void copy(OriginRange.Copied copied);

  /** A document as every collection stores it: with an {@code _id}, which comes first. */
  static Doc withId(Doc document, Value id) {
    if (id.isMissing()) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "the origin has sent a document without _id");
    }
    if ("_id".equals(document.firstName()) && document.get("_id").sameBytes(id)) {
      return document;
    }
    DocWriter result = new DocWriter(document.length() + id.length()).put("_id", id);
    FieldCursor field = document.fields();
    while (field.next()) {
      if (!field.nameIs("_id")) {
        result.copy(field);
      }
    }
    return result.build();
  }
}
