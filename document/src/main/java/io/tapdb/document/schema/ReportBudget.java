// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.schema;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;

/**
 * Limits the size and depth of one report on an invalid document. Values and schemas can each be as
 * large as a reply, and a report repeats them.
 */
public final class ReportBudget {
  private static final int MAX_DEPTH = 40;

  /** Roughly the names and fixed texts of one entry. */
  private static final int ENTRY_BYTES = 128;

  private long left;
  private int depth;
  private boolean truncated;

  public ReportBudget(int bytes) {
    this.left = bytes;
  }

  /** Whether something has been left out. */
  public boolean isTruncated() {
    return truncated;
  }

  /** The value if there is room for it, otherwise a missing one. */
  public Value fit(Value value) {
    return take(value.length()) ? value : Value.MISSING;
  }

  /** Adds a value to an open array if there is room for it. */
  public void add(DocWriter array, Value value) {
    if (take(value.length() + Long.BYTES)) {
      array.add(value);
    }
  }

  /** Writes an entry that may have further ones inside, if there is room for it. */
  public void entry(Runnable write) {
    if (depth >= MAX_DEPTH) {
      truncated = true;
    } else if (take(ENTRY_BYTES)) {
      depth++;
      write.run();
      depth--;
    }
  }

  private boolean take(long bytes) {
    if (bytes > left) {
      truncated = true;
      return false;
    }
    left -= bytes;
    return true;
  }
}
