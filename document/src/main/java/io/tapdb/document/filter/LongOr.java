// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;

/**
 * Reads a long {@code $or} of values for one path as {@code $in}. That takes one binary search for
 * a document and one index scan, where each branch would take a test and a scan of its own.
 */
final class LongOr {
  /** Up to here branches stay as they are, so that each can use another partial index. */
  private static final int MAX_BRANCHES = 1000;

  private LongOr() {}

  /** The same filter with {@code $in}, or null if the branches are few or of another form. */
  static Doc asIn(Value branches) {
    if (!branches.isArray() || branches.doc().size() <= MAX_BRANCHES) {
      return null;
    }
    Value first = branches.doc().get("0");
    String path = first.isDocument() ? first.doc().firstName() : null;
    if (path == null || path.startsWith("$")) {
      return null;
    }
    DocWriter in = new DocWriter().open(path).openArray("$in");
    FieldCursor branch = branches.doc().fields();
    while (branch.next()) {
      Value value = onlyField(branch.value(), path);
      if (value.isMissing() || value.isDocument() || value.type() == BsonTypes.UNDEFINED) {
        return null;
      }
      in.add(value);
    }
    return in.close().close().build();
  }

  private static Value onlyField(Value branch, String name) {
    return branch.isDocument() && branch.doc().size() == 1 ? branch.doc().get(name) : Value.MISSING;
  }
}
