// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.expression.Dependencies;
import java.util.List;
import java.util.Set;

/** A node of a parsed filter. Immutable and thread-safe. */
public interface Filter {
  /**
   * Whether the document matches.
   *
   * @param position receives the index of the array element that matched, or null when it is not
   *     needed
   */
  boolean matches(Doc document, ArrayPosition position);

  /** Whether the document matches. */
  default boolean matches(Doc document) {
    return matches(document, null);
  }

  /**
   * The {@linkplain Selections rows} of a batch that match; only for a filter that {@link
   * Filters#readsBatches}. It may fail where the rows do not.
   */
  default int[] matching(Batch batch) {
    Dependencies needed = new Dependencies();
    addDependencies(needed);
    Set<String> fields = needed.fields();
    return Selections.where(batch.size(), row -> matches(batch.document(row, fields), null));
  }

  /** The filters that this one combines. */
  default List<Filter> children() {
    return List.of();
  }

  /** Adds the paths that the filter reads. */
  void addDependencies(Dependencies needed);

  /** Writes the filter as fields of a filter document. */
  void describe(DocWriter into);

  /** Appends the shape: the filter without its constants. */
  void shape(StringBuilder into);
}
