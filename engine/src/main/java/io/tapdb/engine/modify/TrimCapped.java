// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.Namespace;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;

/**
 * Deletes some of the oldest documents of a capped collection that exceeds its limits; returns
 * whether there are more.
 */
public record TrimCapped(Namespace namespace) implements WriteTask<Boolean> {
  private static final int CHUNK = 500;

  @Override
  public Planned<Boolean> plan(ReadView view) {
    PlanBuilder plan = new PlanBuilder(view);
    CollectionEntry collection = view.find(namespace);
    boolean more =
        collection != null
            && collection.isCapped()
            && new Capped(collection, view, plan).trim(CHUNK);
    return new Planned<>(plan.build(), more);
  }
}
