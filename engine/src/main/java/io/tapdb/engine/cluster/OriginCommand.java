// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.cluster;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Fields;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.RoleChange;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.define.CopiedSearchIndexes;
import io.tapdb.engine.define.StoredDefinitions;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.write.MemoryApplier;
import java.util.List;
import java.util.UUID;

/** A DDL operation of the origin, read and checked as input from outside. */
sealed interface OriginCommand {
  /** One that concerns an existing collection. */
  sealed interface OfCollection extends OriginCommand {
    UUID uuid();
  }

  record SetRoles(List<DatabaseRole> roles) implements OriginCommand {}

  record DropDatabase(String database) implements OriginCommand {}

  /** Creates or replaces a view. */
  record DefineView(Namespace name, Doc options) implements OriginCommand {}

  record DropView(Namespace name) implements OriginCommand {}

  record Create(Namespace name, UUID uuid, Doc options) implements OriginCommand {}

  /** A rename; {@code replaced} is the collection that had the new name, or null. */
  record Rename(UUID uuid, Namespace to, UUID replaced) implements OriginCommand {}

  record Drop(UUID uuid) implements OfCollection {}

  /** The origin has lost the documents of a collection in memory. */
  record Empty(UUID uuid) implements OfCollection {}

  /** All new options, the new specification of an index, or both; null for what stays. */
  record Modify(UUID uuid, Doc options, Doc index) implements OfCollection {}

  /** An index that needs no build at the origin, because the collection is empty there. */
  record AddIndex(UUID uuid, Doc spec) implements OfCollection {}

  record BeginBuild(UUID uuid, List<Doc> specs) implements OfCollection {}

  record EndBuild(UUID uuid, List<Doc> specs) implements OfCollection {}

  record DropIndexes(UUID uuid, List<String> names) implements OfCollection {}

  /** A new search index, or a new version of one. */
  record PutSearchIndex(UUID uuid, SearchIndexEntry index) implements OfCollection {}

  record DropSearchIndex(UUID uuid, String id) implements OfCollection {}

  /**
   * Reads an oplog entry of the kind {@code c}, or such an operation of a transaction.
   *
   * @throws TapdbException if it is malformed, or has something that this version does not know
   */
  static OriginCommand read(Doc operation, StoredDefinitions stored) {
    Fields entry = OriginChecks.fields(operation);
    Fields command = entry.in("o");
    OriginChecks.require(!command.document().isEmpty(), "o");
    String name = command.document().firstName();
    String database = entry.string("ns").split("\\.", 2)[0];
    if (name.equals(RoleChange.COMMAND)) {
      return new SetRoles(
          command.has("roles") ? command.each("roles", OriginChecks::role) : List.of());
    }
    if (!entry.has("ui")) {
      return withoutCollection(database, command, stored);
    }
    UUID uuid = entry.uuid("ui");
    return switch (name) {
      case "create" -> {
        stored.checkCollection(options(command));
        yield new Create(
            OriginChecks.name(command, database, name),
            uuid,
            LinkOptions.received(options(command), operation));
      }
      case "renameCollection" -> rename(uuid, command);
      case "drop" -> new Drop(uuid);
      case "collMod" ->
          command.has(MemoryApplier.EMPTIED) ? new Empty(uuid) : modify(uuid, entry, stored);
      case "createIndexes" -> {
        stored.checkIndex(options(command));
        yield new AddIndex(uuid, options(command));
      }
      case "startIndexBuild" -> new BeginBuild(uuid, OriginChecks.indexes(command, stored));
      case "commitIndexBuild" -> new EndBuild(uuid, OriginChecks.indexes(entry.in("o2"), stored));
      case "dropIndexes", "abortIndexBuild" -> {
        OriginChecks.require(!command.strings("names").contains(IndexEntry.ID_NAME), "names");
        yield new DropIndexes(uuid, command.strings("names"));
      }
      default -> throw unknown(command);
    };
  }

  private static OriginCommand withoutCollection(
      String database, Fields command, StoredDefinitions stored) {
    String name = command.document().firstName();
    return switch (name) {
      case "dropDatabase" -> new DropDatabase(database);
      case "drop" -> new DropView(OriginChecks.name(command, database, name));
      case "create", "collMod" -> {
        Namespace view = OriginChecks.name(command, database, name);
        stored.checkView(view, options(command));
        yield new DefineView(view, options(command));
      }
      default -> throw unknown(command);
    };
  }

  private static Rename rename(UUID uuid, Fields command) {
    UUID replaced = command.has("dropTarget") ? command.uuid("dropTarget") : null;
    OriginChecks.require(!uuid.equals(replaced), "dropTarget");
    return new Rename(
        uuid, OriginChecks.replicable(Namespace.parse(command.string("to")), "to"), replaced);
  }

  private static OfCollection modify(UUID uuid, Fields entry, StoredDefinitions stored) {
    Fields command = entry.in("o");
    if (command.has(SearchIndexEntry.PUT)) {
      SearchIndexEntry put = SearchIndexEntry.received(command.in(SearchIndexEntry.PUT));
      var unused = CopiedSearchIndexes.check(put);
      return new PutSearchIndex(uuid, put);
    }
    if (command.has(SearchIndexEntry.DROP)) {
      return new DropSearchIndex(uuid, command.string(SearchIndexEntry.DROP));
    }
    Doc options = command.has("options") ? command.doc("options") : null;
    Doc index = command.has("index") ? command.doc("index") : null;
    if (options != null) {
      stored.checkCollection(options);
      options = LinkOptions.received(options, entry.document());
    }
    if (index != null) {
      stored.checkIndex(index);
    }
    return new Modify(uuid, options, index);
  }

  private static Doc options(Fields command) {
    return command.document().without(command.document().firstName());
  }

  private static TapdbException unknown(Fields command) {
    return new TapdbException(
        ErrorCode.NOT_IMPLEMENTED,
        "this version cannot repeat the origin's command "
            + command.document()
            + "; upgrade this set");
  }
}
