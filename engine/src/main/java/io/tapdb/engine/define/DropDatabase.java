// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.Collection;

/**
 * Drops every collection and view of a database; returns whether the database existed.
 *
 * @param exists whether the database exists even if it has no replicated collection
 */
public record DropDatabase(String database, boolean exists) implements WriteTask<Boolean> {
  @Override
  public Planned<Boolean> plan(ReadView readView) {
    PlanBuilder plan = new PlanBuilder(readView);
    for (CollectionEntry collection : readView.catalog().inDatabase(database)) {
      DropCollection.drop(plan, collection);
    }
    Collection<ViewEntry> views = readView.catalog().viewsIn(database);
    views.forEach(view -> DropCollection.drop(plan, view));
    boolean existed =
        exists || !views.isEmpty() || !readView.catalog().inDatabase(database).isEmpty();
    if (existed) {
      plan.define(database, null, new DocWriter().put("dropDatabase", 1).build());
    }
    return new Planned<>(plan.build(), existed);
  }
}
