// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.Namespace;
import io.tapdb.document.Uuids;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.store.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Applies a DDL entry of the log to the catalog.
 *
 * <p>The result, including table numbers, depends only on the previous catalog and the entry, so
 * every member that applies the same log gets the same catalog. The entry was checked when it was
 * planned; one that does not fit is a broken invariant.
 */
public final class CatalogUpdate {
  /** A row of the catalog's table; a null value removes it. */
  public record Row(byte[] key, byte[] value) {}

  /**
   * The catalog after a change, and the rows to write for it.
   *
   * @param catalog the new catalog
   * @param rows the rows to write
   * @param dropped tables that are no longer referenced
   */
  public record Outcome(Catalog catalog, List<Row> rows, List<Integer> dropped) {}

  private final Catalog before;
  private final String database;
  private final UUID uuid;
  private final Doc command;
  private final long timestamp;

  private CatalogUpdate(Catalog before, String database, UUID uuid, Doc command, long timestamp) {
    this.before = before;
    this.database = database;
    this.uuid = uuid;
    this.command = command;
    this.timestamp = timestamp;
  }

  /**
   * Applies an entry.
   *
   * @param uuid the collection's UUID; null if the command is about a view or a database
   * @param command the entry's {@code o}, whose first field is the name of the command
   */
  public static Outcome apply(
      Catalog before, String database, UUID uuid, Doc command, long timestamp) {
    return new CatalogUpdate(before, database, uuid, command, timestamp).apply();
  }

  /** Whether a logged command stores an option that releases before 0.7.0 do not know. */
  public static boolean needsNewFormat(Doc command) {
    List<Value> definitions =
        switch (command.firstName()) {
          case "create", "createIndexes" -> List.of(Value.of(command));
          case "collMod" -> List.of(command.get("options"), command.get("index"));
          case "startIndexBuild" -> command.get("indexes").doc().values();
          default -> List.of();
        };
    return definitions.stream()
        .filter(Value::isDocument)
        .map(Value::doc)
        .anyMatch(
            each ->
                each.has(CollectionEntry.ENGINE)
                    || each.has(CollectionEntry.INDEX_DEFAULTS)
                    || each.has(TimeSeries.OPTION));
  }

  private Outcome apply() {
    String name = command.firstName();
    return switch (name) {
      case "create" -> uuid == null ? defineView(name) : create();
      case "drop" -> uuid == null ? dropView() : drop();
      case "renameCollection" -> rename();
      case "collMod" -> uuid == null ? defineView(name) : modify();
      case "createIndexes" -> addIndexes(List.of(command.without("createIndexes")), false);
      case "startIndexBuild" -> addIndexes(documents("indexes"), true);
      case "commitIndexBuild" -> changeIndexes(IndexEntry::finished);
      case "abortIndexBuild", "dropIndexes" -> dropIndexes();
      case "dropDatabase" -> new Outcome(before, List.of(), List.of());
      case RoleChange.COMMAND -> changeRoles();
      case WriteBlock.COMMAND -> changeWriteBlock();
      default -> throw new IllegalStateException("the log holds an unknown command: " + name);
    };
  }

  private Outcome create() {
    TimeSeries series = TimeSeries.of(command);
    if (series != null) {
      return createSeries(series);
    }
    int next = before.nextTable() + (command.has(CollectionEntry.STORAGE) ? Tables.IN_MEMORY : 0);
    IndexEntry byId = IndexEntry.of(idIndex(), Tables.id(next + 1, Tables.POINT), false);
    return changed(created(Tables.id(next, Tables.RECORDS), List.of(byId)), 2);
  }

  private Outcome createSeries(TimeSeries series) {
    int skipped = before.nextTable() % 2;
    int even = before.nextTable() + skipped;
    Value collation = command.get(Collation.FIELD);
    List<IndexEntry> indexes = new ArrayList<>();
    indexes.add(
        IndexEntry.of(series.orderSpec(collation), Tables.id(even + 1, Tables.SERIES), false));
    if (series.hasDefaultIndex()) {
      indexes.add(
          IndexEntry.of(series.defaultIndex(), Tables.id(even + 2, Tables.RANGE), false)
              .asAliasIf(collation.isMissing()));
    }
    return changed(
        created(Tables.id(even, Tables.SERIES), List.copyOf(indexes)),
        skipped + 1 + indexes.size());
  }

  private CollectionEntry created(int recordTable, List<IndexEntry> indexes) {
    Namespace name = new Namespace(database, command.get("create").string());
    return new CollectionEntry(
        name, uuid, recordTable, command.without("create"), indexes, timestamp);
  }

  /** The entry contains the complete definition. */
  private Outcome defineView(String name) {
    Namespace namespace = new Namespace(database, command.get(name).string());
    ViewEntry view = new ViewEntry(namespace, command.without(name), timestamp);
    Row row = new Row(view.key(), view.encode().toByteArray());
    return new Outcome(before.with(view), List.of(row), List.of());
  }

  private Outcome changeRoles() {
    ClusterRoles roles = before.cluster().after(command, timestamp);
    Row row = new Row(ClusterRoles.KEY, roles.encode().toByteArray());
    return new Outcome(before.with(roles), List.of(row), List.of());
  }

  private Outcome changeWriteBlock() {
    WriteBlock block = WriteBlock.after(command, timestamp);
    Row row = new Row(WriteBlock.KEY, block.encode().toByteArray());
    return new Outcome(before.with(block), List.of(row), List.of());
  }

  private Outcome dropView() {
    ViewEntry gone = before.view(new Namespace(database, command.get("drop").string()));
    if (gone == null) {
      throw new IllegalStateException("no view for " + command);
    }
    return new Outcome(
        before.without(gone, timestamp), List.of(new Row(gone.key(), null)), List.of());
  }

  private Doc idIndex() {
    return new DocWriter()
        .copyAll(IndexDefinition.PLAIN_ID.spec())
        .put(Collation.FIELD, command.get(Collation.FIELD))
        .build();
  }

  private CollectionEntry collection() {
    CollectionEntry found = before.find(uuid);
    if (found == null) {
      throw new IllegalStateException("no collection " + uuid + " for " + command);
    }
    return found;
  }

  private Outcome drop() {
    CollectionEntry gone = collection();
    return new Outcome(
        before.without(gone, timestamp), List.of(new Row(Catalog.key(uuid), null)), gone.tables());
  }

  private Outcome rename() {
    Value target = command.get("dropTarget");
    Namespace to = Namespace.parse(command.get("to").string());
    Catalog catalog = before;
    List<Row> rows = new ArrayList<>();
    List<Integer> dropped = List.of();
    if (!target.isMissing()) {
      UUID targetUuid = Uuids.of(target);
      CollectionEntry gone = before.find(targetUuid);
      catalog = catalog.without(gone, timestamp);
      rows.add(new Row(Catalog.key(targetUuid), null));
      dropped = gone.tables();
    }
    CollectionEntry renamed = collection().withNamespace(to, timestamp);
    rows.add(row(renamed));
    return new Outcome(catalog.with(renamed, 0), rows, dropped);
  }

  /** The entry contains the complete new options and index specifications. */
  private Outcome modify() {
    if (SearchIndexEntry.isChangedBy(command)) {
      return command.has(SearchIndexEntry.PUT) ? putSearchIndex() : dropSearchIndex();
    }
    CollectionEntry changed = collection();
    Value options = command.get("options");
    if (options.isDocument()) {
      changed = changed.withOptions(options.doc(), timestamp);
    }
    Value index = command.get("index");
    if (index.isDocument()) {
      Doc spec = index.doc();
      changed = changed.withIndex(spec.get("name").string(), old -> old.withSpec(spec), timestamp);
    }
    return changed(changed, 0);
  }

  /** A new version keeps the place and the table of the one before. */
  private Outcome putSearchIndex() {
    CollectionEntry collection = collection();
    Doc logged = command.get(SearchIndexEntry.PUT).doc();
    SearchIndexEntry old = collection.searchIndexWithId(logged.get("id").string());
    int table = old == null ? Tables.id(before.nextTable(), Tables.RANGE) : old.table();
    SearchIndexEntry index = SearchIndexEntry.ofLogged(logged, timestamp, table);
    List<SearchIndexEntry> all = new ArrayList<>(collection.searchIndexes());
    if (old == null) {
      all.add(index);
    } else {
      all.set(all.indexOf(old), index);
    }
    return changed(collection.withSearchIndexes(all, timestamp), old == null ? 1 : 0);
  }

  private Outcome dropSearchIndex() {
    CollectionEntry collection = collection();
    SearchIndexEntry gone =
        collection.searchIndexWithId(command.get(SearchIndexEntry.DROP).string());
    List<SearchIndexEntry> kept = new ArrayList<>(collection.searchIndexes());
    kept.remove(gone);
    CollectionEntry changed = collection.withSearchIndexes(kept, timestamp);
    return new Outcome(before.with(changed, 0), List.of(row(changed)), List.of(gone.table()));
  }

  private Outcome addIndexes(List<Doc> specs, boolean building) {
    CollectionEntry collection = collection();
    List<IndexEntry> indexes = new ArrayList<>(collection.indexes());
    int next = before.nextTable() + (collection.isInMemory() ? Tables.IN_MEMORY : 0);
    for (Doc spec : specs) {
      IndexEntry index = IndexEntry.of(spec, Tables.id(next++, Tables.RANGE), building);
      indexes.add(index.asAliasIf(TimeSeries.followsOrder(collection, index)));
    }
    return changed(collection.withIndexes(indexes, timestamp), specs.size());
  }

  private List<Doc> documents(String name) {
    return command.get(name).doc().documents();
  }

  private List<String> names() {
    return command.get("names").doc().values(Value::string);
  }

  private Outcome changeIndexes(UnaryOperator<IndexEntry> change) {
    CollectionEntry changed = collection();
    for (String name : names()) {
      changed = changed.withIndex(name, change, timestamp);
    }
    return changed(changed, 0);
  }

  private Outcome dropIndexes() {
    CollectionEntry collection = collection();
    List<IndexEntry> kept = new ArrayList<>();
    List<Integer> dropped = new ArrayList<>();
    List<String> names = names();
    for (IndexEntry index : collection.indexes()) {
      if (names.contains(index.name())) {
        dropped.add(index.table());
      } else {
        kept.add(index);
      }
    }
    CollectionEntry changed = collection.withIndexes(kept, timestamp);
    return new Outcome(before.with(changed, 0), List.of(row(changed)), dropped);
  }

  private Outcome changed(CollectionEntry collection, int tablesUsed) {
    Catalog catalog = before.with(collection, tablesUsed);
    List<Row> rows = new ArrayList<>();
    rows.add(row(collection));
    if (tablesUsed > 0) {
      rows.add(new Row(Catalog.nextTableKey(), catalog.nextTableRow()));
    }
    return new Outcome(catalog, rows, List.of());
  }

  private Row row(CollectionEntry collection) {
    return CollectionRow.of(collection, timestamp);
  }

  /**
   * Marks more paths as multikey, for which there is no separate log entry.
   *
   * @param bits for each of the first indexes; the row holds all indexes, so they change together
   */
  public static Outcome multikey(
      Catalog before, CollectionEntry collection, long[] bits, long timestamp) {
    CollectionEntry changed = collection.withMultikey(bits);
    return new Outcome(
        before.with(changed, 0), List.of(CollectionRow.of(changed, timestamp)), List.of());
  }
}
