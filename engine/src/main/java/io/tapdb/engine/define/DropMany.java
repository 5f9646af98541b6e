// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.Collection;
import java.util.List;

/**
 * One chunk of dropping a database, or all its views. Other writes have their turn between two
 * chunks. Each drop is an entry of its own and {@code dropDatabase} is logged with the last, so
 * whatever part of the log survives a crash or a failover is a valid state.
 *
 * @param viewsOnly whether collections, and so the database, stay
 * @param exists whether what is dropped counts as existing even if nothing is left of it
 */
public record DropMany(String database, boolean viewsOnly, boolean exists)
    implements WriteTask<DropMany.Progress> {
  /** A few milliseconds on the lane. */
  public static final int CHUNK = 256;

  /** The outcome of a chunk. */
  public enum Progress {
    /** There was nothing to drop. */
    ABSENT,
    /** The {@link #next} chunk has to follow. */
    PARTLY,
    DONE
  }

  /** The chunk after this one. */
  public DropMany next() {
    return new DropMany(database, viewsOnly, true);
  }

  @Override
  public Planned<Progress> plan(ReadView readView) {
    Catalog catalog = readView.catalog();
    Collection<CollectionEntry> collections = viewsOnly ? List.of() : catalog.inDatabase(database);
    Collection<ViewEntry> views = catalog.viewsIn(database);
    PlanBuilder plan = new PlanBuilder(readView);
    collections.stream().limit(CHUNK).forEach(each -> DropCollection.drop(plan, each));
    views.stream()
        .limit(Math.max(0, CHUNK - collections.size()))
        .forEach(each -> DropCollection.drop(plan, each));
    int all = collections.size() + views.size();
    Progress progress =
        all > CHUNK ? Progress.PARTLY : all > 0 || exists ? Progress.DONE : Progress.ABSENT;
    if (progress == Progress.DONE && !viewsOnly) {
      plan.define(database, null, new DocWriter().put("dropDatabase", 1).build());
    }
    return new Planned<>(plan.build(), progress);
  }
}
