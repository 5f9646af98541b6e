// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Rows;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.document.sort.SortPattern;
import java.util.List;
import java.util.Set;

/**
 * A parsed stage of a pipeline. Immutable; all state is in the rows that {@link #apply} returns.
 */
public interface Stage {
  /**
   * Runs the stage.
   *
   * @param input the input rows, closed together with the result
   */
  Rows apply(Rows input, StageContext context);

  /**
   * Adds the input paths that this stage reads.
   *
   * @return whether this stage computes all fields it returns, so that later ones read nothing else
   *     of the input
   */
  boolean addDependencies(Dependencies needed);

  /** The same without the fields that its own pipelines replace before they read them. */
  default boolean addNeededValues(Dependencies needed) {
    return addDependencies(needed);
  }

  /** The metadata that it gives to its rows. */
  default Set<Metadata> givenMetadata() {
    return Set.of();
  }

  /** The top-level fields that it sets or removes in every row, whatever they held. */
  default List<String> replacedFields() {
    return List.of();
  }

  /** Whether its results come in that order, because a sort before it is part of it. */
  default boolean leavesOrder(SortPattern wanted, WorkMeter meter) {
    return false;
  }

  /** Whether the stage leaves the value at this path unchanged in every row and adds no rows. */
  default boolean keeps(String path) {
    return false;
  }

  /**
   * The filter of the input that has the same effect as this one of the output; null if there is
   * none. Only asked for filters on paths that the stage does not {@linkplain #keeps keep}.
   */
  default Filter before(Filter condition, WorkMeter meter) {
    return null;
  }

  /**
   * A path in the input at which a condition holds for all rows whose output meets it; or null.
   * Only asked for paths that the stage does not keep.
   */
  default FieldPath impliedAt(PathFilter condition) {
    return null;
  }

  /** The stage as a document, for explain. */
  Doc describe();
}
