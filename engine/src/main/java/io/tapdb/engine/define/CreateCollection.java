// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Creates a collection; returns false if it already existed. */
public final class CreateCollection implements WriteTask<Boolean> {
  /** The replicated system collections. */
  private static final Set<Namespace> SYSTEM =
      Set.of(
          new Namespace("admin", "system.version"),
          new Namespace("admin", "system.users"),
          new Namespace("admin", "system.roles"));

  /** The field of the no-op which tells links that a UUID may have been another collection's. */
  public static final String GIVEN_UUID = "givenUuid";

  private static final int MAX_TABLES = Tables.IN_MEMORY;

  private final Namespace namespace;
  private final Doc options;
  private final UUID uuid;

  /**
   * Creates the request.
   *
   * @param options from the user; validated here
   * @param uuid the UUID of the new collection
   */
  public CreateCollection(Namespace namespace, Doc options, UUID uuid, DefinitionParser parser) {
    this.namespace = namespace;
    this.options =
        CollectionOptions.check(
            LinkChecks.normalized(namespace, LinkOptions.decoded(options), parser));
    this.uuid = uuid;
    StorageOption.checkPlace(namespace, this.options);
    TimeSeriesOptions.checkPlace(namespace, this.options);
    ValidationOptions.checkValidator(namespace, this.options, parser);
  }

  /** The options as they are stored. */
  public Doc options() {
    return options;
  }

  @Override
  public Planned<Boolean> plan(ReadView readView) {
    return plan(readView, new PlanBuilder(readView));
  }

  private Planned<Boolean> plan(ReadView readView, PlanBuilder plan) {
    CollectionEntry present = readView.catalog().find(namespace);
    if (present == null) {
      ViewEntry view = readView.catalog().view(namespace);
      if (view != null) {
        throw CreateView.exists(view);
      }
      LinkGraph.checkNoCycle(readView.catalog(), namespace, options);

      TimeSeriesIndexes.addForSources(plan, create(plan, namespace, options, uuid));
      return new Planned<>(plan.build(), true);
    }
    Doc existing = LinkOptions.unsigned(present.options());
    if (BsonOrder.compare(existing, LinkOptions.unsigned(options)) != 0) {
      throw new TapdbException(
          ErrorCode.NAMESPACE_EXISTS,
          "namespace " + namespace + " already exists, but with different options: " + existing);
    }
    return new Planned<>(PlanBuilder.nothing(readView), false);
  }

  /** The same if a client has chosen the UUID, so that another collection may have it. */
  public Planned<Boolean> planWithGivenUuid(ReadView readView) {
    CollectionEntry owner = readView.catalog().find(uuid);
    if (owner == null
        ? readView.catalog().find(namespace) != null
        : !owner.namespace().equals(namespace)) {
      throw new TapdbException(
          ErrorCode.NAMESPACE_EXISTS,
          "cannot create "
              + namespace
              + " with the UUID "
              + uuid
              + ": another collection has that "
              + (owner == null ? "name" : "UUID"));
    }
    PlanBuilder plan = new PlanBuilder(readView);
    if (owner != null) {
      return new Planned<>(plan.build(), false);
    }
    plan.noop(new DocWriter().put(GIVEN_UUID, CollectionEntry.valueOf(uuid)).build());
    return plan(readView, plan);
  }

  /** Adds the step that creates a collection, and returns the collection as later steps see it. */
  public static CollectionEntry create(
      PlanBuilder plan, Namespace namespace, Doc options, UUID uuid) {
    if (namespace.isReserved() && !namespace.isLocal() && !SYSTEM.contains(namespace)) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE,
          "cannot create '" + namespace + "': names that begin with system. are reserved");
    }
    plan.catalog().refuseView(namespace);
    plan.catalog().refuseOtherCase(namespace);
    return createInternal(plan, namespace, options, uuid);
  }

  /** The same for a collection that may have a name that users cannot give. */
  public static CollectionEntry createInternal(
      PlanBuilder plan, Namespace namespace, Doc options, UUID uuid) {
    if (plan.catalog().all().size() >= MAX_TABLES) {
      throw new TapdbException(ErrorCode.CANNOT_CREATE_INDEX, "too many collections");
    }
    Doc command = new DocWriter().put("create", namespace.collection()).copyAll(options).build();
    plan.define(namespace.database(), uuid, command);
    return plan.catalog().find(uuid);
  }

  /** The same for a copy, which gets the indexes of its original instead of a default one. */
  public static void createCopy(PlanBuilder plan, Namespace namespace, Doc options, UUID uuid) {
    CollectionEntry created = createInternal(plan, namespace, options, uuid);
    List<String> names = created.secondaryIndexes().stream().map(IndexEntry::name).toList();
    if (!names.isEmpty()) {
      DropIndexes.drop(plan, created, names);
    }
  }
}
