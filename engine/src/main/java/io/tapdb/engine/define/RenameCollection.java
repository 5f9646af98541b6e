// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;

/** Renames a collection, within its database or to another one. */
public final class RenameCollection implements WriteTask<Boolean> {
  private final Namespace from;
  private final Namespace to;
  private final boolean dropTarget;

  /**
   * Creates the request.
   *
   * @param dropTarget whether an existing collection with the new name may be dropped
   */
  public RenameCollection(Namespace from, Namespace to, boolean dropTarget) {
    this.from = from;
    this.to = to;
    this.dropTarget = dropTarget;
    if (from.equals(to)) {
      throw new TapdbException(
          ErrorCode.ILLEGAL_OPERATION, "Can't rename a collection to itself: " + from);
    }
    if (from.isLocal() != to.isLocal()) {
      throw new TapdbException(
          ErrorCode.ILLEGAL_OPERATION,
          "a collection cannot move between the local database and another one: "
              + from
              + ", "
              + to);
    }
  }

  @Override
  public Planned<Boolean> plan(ReadView readView) {
    CollectionEntry source = readView.find(from);
    if (source == null) {
      readView.catalog().refuseView(from);
      throw new TapdbException(
          ErrorCode.NAMESPACE_NOT_FOUND, "Source collection " + from + " does not exist");
    }
    StorageOption.checkPlace(to, source.options());
    LinkGraph.checkRename(source, to);
    if (readView.catalog().view(to) != null) {
      throw new TapdbException(
          ErrorCode.NAMESPACE_EXISTS, "a view already exists with that name: " + to);
    }
    CollectionEntry target = readView.find(to);
    if (target != null && !dropTarget) {
      throw new TapdbException(ErrorCode.NAMESPACE_EXISTS, "target namespace exists: " + to);
    }
    DocWriter command =
        new DocWriter().put("renameCollection", from.toString()).put("to", to.toString());
    if (target != null) {
      command.put("dropTarget", target.uuidValue());
    }
    PlanBuilder plan = new PlanBuilder(readView);
    plan.define(from.database(), source.uuid(), command.build());
    return new Planned<>(plan.build(), true);
  }
}
