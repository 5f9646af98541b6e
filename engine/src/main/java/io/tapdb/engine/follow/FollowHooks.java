// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.write.PlanBuilder;
import java.util.List;
import java.util.UUID;

/** Additions to the plan of a task. A task may be planned several times, on any thread. */
public interface FollowHooks {
  FollowHooks NONE = new FollowHooks() {};

  /** A document of the target that a comparison removes or overwrites. */
  record Displaced(Namespace namespace, UUID collection, Doc document) {}

  /**
   * For {@link LinkKind#CLUSTER}: whether log entries about the documents of a collection are
   * applied. Not asked for the collection that is being copied.
   */
  default boolean takes(Catalog catalog, UUID collection) {
    return true;
  }

  /** For {@link LinkKind#CLUSTER}: whether the copy of a collection may go on. */
  default boolean copies(Catalog catalog, UUID collection) {
    return true;
  }

  /**
   * Called before each change of the task with that number is planned.
   *
   * @throws io.tapdb.document.TapdbException to fail the change
   */
  default void beforeChange(long task) {}

  /**
   * For {@link LinkKind#CLUSTER}: plans a DDL operation of the origin, with any number of steps.
   *
   * @param operation as the origin has sent it, and not checked yet
   * @throws io.tapdb.document.TapdbException if it cannot be done; no step may have been added then
   */
  default void define(PlanBuilder plan, ReadView view, Doc operation) {}

  /**
   * Called before a task that displaces documents is committed.
   *
   * @throws io.tapdb.document.TapdbException if the task must not be committed
   */
  default void displacing(List<Displaced> documents) {}
}
