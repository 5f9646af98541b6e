// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.IndexEntry;

/** One result on its way through the stages of a plan; reused for the next one. */
public final class Row {
  /** Its record, or 0 if it is not a stored document. */
  public long recordId;

  /** The document, or null if only its key has been read. */
  public Doc document;

  /** The index through which it was found, or null. */
  public IndexEntry index;

  /**
   * The index key through which it was found, with the record id; null if that is its {@code _id},
   * or if there is none.
   */
  public byte[] key;

  /** The types needed to decode the key's values. */
  public byte[] types;

  /** Lets go of what may be large, before a time in which nobody is charged for it. */
  public void clear() {
    document = null;
    key = null;
    types = null;
  }

  void copy(Row other) {
    recordId = other.recordId;
    document = other.document;
    index = other.index;
    key = other.key;
    types = other.types;
  }
}
