// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;

/** Makes a collection capped. Documents beyond its size must be deleted afterwards. */
public final class ConvertToCapped implements WriteTask<Boolean> {
  private final Namespace namespace;
  private final Doc options;

  /**
   * Creates the request.
   *
   * @param size the maximum size in bytes, validated here
   */
  public ConvertToCapped(Namespace namespace, Value size) {
    this.namespace = namespace;
    this.options =
        CollectionOptions.check(new DocWriter().put("capped", true).put("size", size).build());
  }

  @Override
  public Planned<Boolean> plan(ReadView view) {
    CollectionEntry collection = view.find(namespace);
    if (collection == null) {
      view.catalog().refuseView(namespace);
      throw new TapdbException(
          ErrorCode.NAMESPACE_NOT_FOUND, "source collection " + namespace + " does not exist");
    }
    PlanBuilder plan = new PlanBuilder(view);
    Doc command =
        new DocWriter()
            .put("collMod", namespace.collection())
            .put("options", CollectionOptions.with(collection.options(), options))
            .build();
    plan.define(
        namespace.database(),
        collection.uuid(),
        command,
        new DocWriter().put("options", collection.options()).build());
    return new Planned<>(plan.build(), true);
  }
}
