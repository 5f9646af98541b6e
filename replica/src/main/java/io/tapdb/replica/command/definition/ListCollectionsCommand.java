// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.definition;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.Listings;
import io.tapdb.engine.image.PreImages;
import io.tapdb.engine.link.LinkRows;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.session.SessionTable;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.CursorReplies;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.command.VirtualCollections;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Resource;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.member.Membership;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists the collections of a database. */
public final class ListCollectionsCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("listCollections", "lists the collections of the database")
          .mayNeed(DefinitionPrivileges::ofListCollections, Action.LIST_COLLECTIONS.onDatabase())
          .build();

  private static final Set<String> FIELDS =
      Set.of("cursor", "filter", "nameOnly", "authorizedCollections", "includePendingDrops");

  private final NodeData data;
  private final Membership member;
  private final CursorReplies replies;

  public ListCollectionsCommand(NodeData data, Membership member, CursorReplies replies) {
    super(SPEC);
    this.data = data;
    this.member = member;
    this.replies = replies;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    boolean nameOnly = arguments.flag("nameOnly", false);
    // the rule of the command has asked for it if the privilege is missing
    arguments.flag("authorizedCollections", false);
    Predicate<Doc> filter =
        data.engine()
            .reads()
            .filter(arguments.document("filter", Doc.EMPTY), invocation.operation());
    List<Doc> found =
        visible(invocation).filter(filter).map(each -> nameOnly ? nameOf(each) : each).toList();
    replies.list(
        invocation,
        new Namespace(invocation.database(), "$cmd.listCollections"),
        found,
        arguments.document("cursor", Doc.EMPTY));
  }

  /** What the sender may know; the filter sees no more, or it could be used to find out. */
  private Stream<Doc> visible(Invocation invocation) {
    String database = invocation.database();
    Stream<Doc> all = all(database).stream();
    if (invocation.may(Action.LIST_COLLECTIONS, Resource.database(database))) {
      return all;
    }
    return all.filter(
            each -> invocation.identity().hasAnyRightOn(database, each.get("name").string()))
        .map(ListCollectionsCommand::nameOf);
  }

  /** Includes the oplog and the like, which are stored elsewhere. */
  private List<Doc> all(String database) {
    List<Doc> all = new ArrayList<>(data.engine().listings().collectionsOf(database));
    if (database.equals(VirtualCollections.LOG.database())) {
      addLocal(all);
    } else if (database.equals(SessionTable.SHOWN.database()) && member.isInSet()) {
      all.add(readOnly(SessionTable.SHOWN));
      if (data.levels().data() >= FeatureLevel.CHANGE_STREAMS) {
        all.add(readOnly(PreImages.SHOWN));
      }
    }
    if (database.equals(LinkRows.SHOWN.database())
        && !data.engine().links().rows(ReadAt.NEWEST).isEmpty()) {
      all.add(readOnly(LinkRows.SHOWN));
    }
    all.sort(Comparator.comparing(each -> each.get("name").string()));
    return all;
  }

  private void addLocal(List<Doc> all) {
    all.add(
        new DocWriter()
            .put("name", VirtualCollections.LOG.collection())
            .put("type", "collection")
            .open("options")
            .put("capped", true)
            .put("size", data.oplog().space().settings().maxBytes())
            .put("autoIndexId", false)
            .close()
            .open("info")
            .put("readOnly", true)
            .close()
            .build());
    if (member.isInSet() && member.view().config().isPresent()) {
      all.add(readOnly(VirtualCollections.CONFIG));
    }
  }

  private static Doc readOnly(Namespace collection) {
    return Listings.readOnly(collection, "collection", Doc.EMPTY);
  }

  private static Doc nameOf(Doc collection) {
    return new DocWriter(64)
        .put("name", collection.get("name"))
        .put("type", collection.get("type"))
        .build();
  }
}
