// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.List;
import java.util.UUID;

/**
 * Makes filled indexes usable, or drops them after a failure; returns whether they still existed.
 */
record EndIndexBuild(UUID collection, List<Integer> tables, boolean success)
    implements WriteTask<Boolean> {
  @Override
  public Planned<Boolean> plan(ReadView view) {
    CollectionEntry present = view.catalog().find(collection);
    List<String> building =
        present == null
            ? List.of()
            : present.indexes().stream()
                .filter(index -> index.building() && tables.contains(index.table()))
                .map(IndexEntry::name)
                .toList();
    if (success && building.size() < tables.size()) {
      throw new TapdbException(
          ErrorCode.INDEX_BUILD_ABORTED,
          "the index build was aborted: the collection or the index was dropped");
    }
    PlanBuilder plan = new PlanBuilder(view);
    if (!building.isEmpty()) {
      DocWriter command =
          new DocWriter()
              .put(
                  success ? "commitIndexBuild" : "abortIndexBuild",
                  present.namespace().collection())
              .putTexts("names", building);
      plan.define(
          present.namespace().database(), collection, command.build(), present.specs(building));
    }
    return new Planned<>(plan.build(), !building.isEmpty());
  }
}
