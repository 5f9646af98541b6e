// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.UUID;

/** Renames a collection, within its database or to another one. */
public final class RenameCollection implements WriteTask<Boolean> {
  /** The UUIDs that the collections with the old and the new name must have; null for any. */
  public record Expected(UUID source, UUID target) {
    public static final Expected ANY = new Expected(null, null);
  }

  private final Namespace from;
  private final Namespace to;
  private final boolean dropTarget;
  private final Expected expected;

  /**
   * Creates the request.
   *
   * @param dropTarget whether an existing collection with the new name may be dropped
   */
  public RenameCollection(Namespace from, Namespace to, boolean dropTarget) {
    this(from, to, dropTarget, Expected.ANY);
  }

  /** The same if the names still stand for the collections that the client knows. */
  public RenameCollection(Namespace from, Namespace to, boolean dropTarget, Expected expected) {
    this.from = from;
    this.to = to;
    this.dropTarget = dropTarget;
    this.expected = expected;
    if (!expected.equals(Expected.ANY) && !from.database().equals(to.database())) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS, "UUIDs can be expected only of a rename within one database");
    }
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
    checkUuid(readView.catalog(), from, expected.source());
    checkUuid(readView.catalog(), to, expected.target());
    CollectionEntry source = readView.find(from);
    if (source == null) {
      readView.catalog().refuseView(from);
      throw new TapdbException(
          ErrorCode.NAMESPACE_NOT_FOUND, "Source collection " + from + " does not exist");
    }
    readView.catalog().refuseOtherCase(to);
    StorageOption.checkPlace(to, source.options());
    TimeSeriesOptions.checkPlace(to, source.options());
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

  private static void checkUuid(Catalog catalog, Namespace name, UUID uuid) {
    CollectionEntry actual = catalog.find(uuid);
    if (uuid == null || (actual != null && actual.namespace().equals(name))) {
      return;
    }
    boolean isNear = actual != null && actual.namespace().database().equals(name.database());
    throw new TapdbException(
        ErrorCode.COLLECTION_UUID_MISMATCH,
        name + " is not the collection with the UUID " + uuid,
        new DocWriter()
            .put("db", name.database())
            .put("collectionUUID", CollectionEntry.valueOf(uuid))
            .put("expectedCollection", name.collection())
            .put(
                "actualCollection", isNear ? Value.of(actual.namespace().collection()) : Value.NULL)
            .build());
  }
}
