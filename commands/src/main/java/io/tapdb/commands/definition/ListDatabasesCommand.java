// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.definition;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.VirtualCollections;
import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.Listings;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Resource;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Lists the node's own databases, and the others that are not empty. */
public final class ListDatabasesCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("listDatabases", "lists the databases, with their sizes")
          .mayNeed(DefinitionPrivileges::ofListDatabases, Action.LIST_DATABASES.onCluster())
          .adminOnly()
          .build();

  private static final Set<String> FIELDS = Set.of("filter", "nameOnly", "authorizedDatabases");

  private final NodeData data;

  public ListDatabasesCommand(NodeData data) {
    super(SPEC);
    this.data = data;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    boolean nameOnly = arguments.flag("nameOnly", false);
    boolean ownOnly =
        arguments.flag(
                "authorizedDatabases", !invocation.may(Action.LIST_DATABASES, Resource.CLUSTER))
            && invocation.isRestricted();
    Operation operation = invocation.operation();
    Doc condition = arguments.document("filter", Doc.EMPTY);
    Predicate<Doc> filter = data.engine().reads().filter(condition, operation);
    // the size of a database costs a look at each of its collections
    boolean nameDecides = condition.size() == 1 && condition.has("name");
    DocWriter reply = new DocWriter().openArray("databases");
    MemoryClaim claim = new MemoryClaim(operation);
    long total = 0;
    for (String name : candidates(condition.get("name"))) {
      operation.checkForInterrupt();
      if ((ownOnly && !invocation.identity().hasAnyRightIn(name))
          || (nameDecides && !filter.test(show(name, null)))) {
        continue;
      }
      Listings.DatabaseSize size =
          nameOnly ? null : data.engine().listings().sizeOf(name, operation);
      Doc shown = show(name, size);
      if (filter.test(shown)) {
        claim.resizeForBuffer((long) reply.size() + shown.length());
        reply.add(shown);
        total += size == null ? 0 : shown.get("sizeOnDisk").int64();
      }
    }
    reply.close();
    invocation.reply(
        nameOnly ? reply : reply.put("totalSize", total).put("totalSizeMb", total >> 20));
  }

  /** The databases in the order of their names; only that one if the filter asks for a name. */
  private Set<String> candidates(Value asked) {
    Set<String> names = new TreeSet<>(Catalog.NODE_DATABASES);
    Listings listings = data.engine().listings();
    if (!asked.isString()) {
      names.addAll(listings.databases());
    } else if (!asked.string().contains(".") && listings.has(asked.string())) {
      names.add(asked.string());
    }
    return names;
  }

  private Doc show(String name, Listings.DatabaseSize size) {
    DocWriter shown = new DocWriter(64).put("name", name);
    if (size != null) {
      boolean hasLog = name.equals(VirtualCollections.LOG.database());
      long logBytes = hasLog ? data.oplog().space().bytes() : 0;
      shown
          .put("sizeOnDisk", size.storageBytes() + size.indexBytes() + logBytes)
          .put(
              "empty",
              !hasLog && size.collections() == 0 && data.engine().listings().viewCount(name) == 0);
    }
    return shown.build();
  }
}
