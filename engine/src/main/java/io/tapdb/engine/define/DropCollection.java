// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.TimeSeries;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;

/** Drops a collection or view; returns how many indexes it had, or -1 if it did not exist. */
public record DropCollection(Namespace namespace) implements WriteTask<Integer> {
  @Override
  public Planned<Integer> plan(ReadView readView) {
    CollectionEntry collection = readView.catalog().find(namespace);
    if (collection == null) {
      return planForView(readView);
    }
    PlanBuilder plan = new PlanBuilder(readView);
    drop(plan, collection);
    return new Planned<>(plan.build(), collection.shownIndexes().size());
  }

  private Planned<Integer> planForView(ReadView readView) {
    ViewEntry view = readView.catalog().view(namespace);
    PlanBuilder plan = new PlanBuilder(readView);
    if (view != null) {
      drop(plan, view);
    }
    return new Planned<>(plan.build(), view == null ? -1 : 0);
  }

  static void drop(PlanBuilder plan, ViewEntry view) {
    Doc command = new DocWriter().put("drop", view.namespace().collection()).build();
    plan.define(view.namespace().database(), null, command);
  }

  static void drop(PlanBuilder plan, CollectionEntry collection) {
    plan.define(
        collection.namespace().database(),
        collection.uuid(),
        new DocWriter().put("drop", collection.namespace().collection()).build(),
        about(collection));
  }

  /**
   * What readers of the log must know of a dropped collection. MongoDB has a view and a collection
   * for a time series, so clients see its drop as two entries, and each needs a timestamp.
   */
  public static Doc about(CollectionEntry collection) {
    return collection.isTimeSeries()
        ? new DocWriter()
            .put(TimeSeries.OPTION, collection.options().get(TimeSeries.OPTION))
            .put(PlanBuilder.TIMESTAMPS, 2)
            .build()
        : Doc.EMPTY;
  }
}
