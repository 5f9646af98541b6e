// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.function.UnaryOperator;

/** A parsed update. Immutable and thread-safe. */
public interface Update {
  /**
   * Returns the document after the update: {@code old} itself when it does not count as modified.
   * In a few cases MongoDB counts a document that stays as it was; the result is then an equal
   * copy.
   *
   * @throws io.tapdb.document.TapdbException when the update cannot be applied to this document
   */
  Doc apply(Doc old, UpdateContext context);

  /** Whether the update replaces the whole document rather than changing fields. */
  boolean isReplacement();

  /**
   * The diff that records a change by this update in the oplog; null if the whole new document
   * records it. Operators are always recorded as a diff that goes as deep as their paths, except
   * where duplicate field names would make it ambiguous; a replacement never is.
   *
   * @param after the document that {@link #apply} returned for {@code before}
   */
  Doc diff(Doc before, Doc after);

  /** Whether a path contains {@code $}, which needs the array index that the filter matched. */
  boolean needsMatchedIndex();

  /**
   * Parses an update: a document of operators, a replacement document, or an aggregation pipeline.
   *
   * @throws io.tapdb.document.TapdbException when it is malformed
   */
  static Update parse(Value update, UpdateOptions options) {
    return UpdateParser.parse(update, options);
  }

  /**
   * An update by a function of the whole document; if the result has no {@code _id}, the old one is
   * kept.
   */
  static Update byTransform(UnaryOperator<Doc> transform) {
    return new Transformation(transform);
  }
}
