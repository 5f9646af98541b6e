// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.define.CreateCollection;
import io.tapdb.engine.write.PlanBuilder;
import java.util.UUID;

/** The collection to which one plan adds documents; created with the first of them if missing. */
public final class InsertTarget {
  private final Namespace namespace;
  private final UUID newCollection;
  private final ReadView view;
  private final PlanBuilder plan;
  private final WriteContext context;
  private CollectionEntry collection;
  private Capped capped;

  /**
   * The target of a plan.
   *
   * @param newCollection the UUID of the collection if it has to be created
   */
  public InsertTarget(
      Namespace namespace,
      UUID newCollection,
      ReadView view,
      PlanBuilder plan,
      WriteContext context) {
    this.namespace = namespace;
    this.newCollection = newCollection;
    this.view = view;
    this.plan = plan;
    this.context = context;
  }

  /**
   * Adds a document, which must have an {@code _id}.
   *
   * @throws io.tapdb.document.TapdbException when it cannot be added; the plan is unchanged then
   */
  public void insert(Doc document) {
    if (collection == null) {
      prepare();
    }
    Doc stored =
        context.admit(collection, null, SortedMeta.of(collection, document, context.operation()));
    if (capped == null) {
      plan.insert(collection, stored);
    } else {
      capped.insert(stored);
    }
  }

  /** Whether the collection is capped, and this plan could not remove enough from it. */
  boolean isOverItsCap() {
    return capped != null && capped.isOver();
  }

  private void prepare() {
    collection = view.find(namespace);
    if (collection == null) {
      collection = CreateCollection.create(plan, namespace, Doc.EMPTY, newCollection);
    }
    capped = collection.isCapped() ? new Capped(collection, view, plan) : null;
  }
}
