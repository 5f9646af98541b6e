// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.cluster;

import io.tapdb.document.Fields;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.catalog.IdleOptions;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.define.StoredDefinitions;
import io.tapdb.engine.link.LinkOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The databases that an origin offers, with their definitions at one moment. */
public record OriginCatalog(
    List<DatabaseRole> databases, List<Defined> collections, List<ViewEntry> views) {
  /** The databases that belong to one set. */
  private static final Set<String> INTERNAL = Set.of("admin", "config", "local");

  /**
   * A collection of the origin.
   *
   * @param indexes the specifications of its finished indexes, without the one on {@code _id}
   * @param building the names of those that the origin is still building
   * @param documents how many it has
   */
  public record Defined(
      Namespace namespace,
      UUID uuid,
      Doc options,
      List<Doc> indexes,
      List<String> building,
      List<SearchIndexEntry> searchIndexes,
      long documents) {

    private static Defined of(CollectionEntry collection, ReadView readView) {
      List<IndexEntry> indexes = collection.indexes().stream().skip(1).toList();
      return new Defined(
          collection.namespace(),
          collection.uuid(),
          collection.options(),
          indexes.stream().filter(index -> !index.building()).map(IndexEntry::spec).toList(),
          indexes.stream().filter(IndexEntry::building).map(IndexEntry::name).toList(),
          collection.searchIndexes(),
          readView.snapshot().totals(collection.recordTable()).records());
    }

    private Defined unsigned() {
      return new Defined(
          namespace,
          uuid,
          LinkOptions.unsigned(options),
          indexes,
          building,
          searchIndexes,
          documents);
    }

    private Defined keepingSearchIndexes(Predicate<SearchIndexEntry> kept) {
      return new Defined(
          namespace,
          uuid,
          options,
          indexes,
          building,
          searchIndexes.stream().filter(kept).toList(),
          documents);
    }

    private Doc encode() {
      return SearchIndexEntry.send(searchIndexes, named(namespace, LinkOptions.unsigned(options)))
          .put(LinkOptions.SIGNED, LinkOptions.isSigned(options) ? Value.TRUE : Value.MISSING)
          .put("uuid", CollectionEntry.valueOf(uuid))
          .put("documents", documents)
          .putDocs("indexes", indexes)
          .putTexts("building", building)
          .build();
    }

    private static Defined decode(Fields fields, StoredDefinitions stored) {
      stored.checkCollection(fields.doc("options"));
      return new Defined(
          nameIn(fields),
          fields.uuid("uuid"),
          LinkOptions.received(fields.doc("options"), fields.document()),
          OriginChecks.indexes(OriginChecks.fields(IdleOptions.putBack(fields.document())), stored),
          fields.strings("building"),
          OriginChecks.searchIndexes(fields),
          fields.count("documents"));
    }
  }

  /** What this set offers at that moment. */
  public static OriginCatalog of(ReadView readView) {
    List<DatabaseRole> databases = readView.catalog().cluster().all(DatabaseRole.Kind.CARRIED);
    List<Defined> collections = new ArrayList<>();
    List<ViewEntry> views = new ArrayList<>();
    for (DatabaseRole role : databases) {
      for (CollectionEntry collection : readView.catalog().inDatabase(role.database())) {
        collections.add(Defined.of(collection, readView));
      }
      views.addAll(readView.catalog().viewsIn(role.database()));
    }
    return new OriginCatalog(databases, collections, views);
  }

  /** Whether any link has an author. */
  public boolean isSigned() {
    return collections.stream().anyMatch(each -> LinkOptions.isSigned(each.options()));
  }

  /** The same without authors. */
  public OriginCatalog unsigned() {
    return new OriginCatalog(
        databases, collections.stream().map(Defined::unsigned).toList(), views);
  }

  public List<SearchIndexEntry> searchIndexes() {
    return collections.stream().flatMap(each -> each.searchIndexes().stream()).toList();
  }

  public OriginCatalog keepingSearchIndexes(Predicate<SearchIndexEntry> kept) {
    return new OriginCatalog(
        databases,
        collections.stream().map(each -> each.keepingSearchIndexes(kept)).toList(),
        views);
  }

  /** The form in which it travels. */
  public Doc encode() {
    DocWriter catalog = new DocWriter().openArray("databases");
    databases.forEach(role -> catalog.add(role.encode()));
    catalog.close().openArray("collections");
    collections.forEach(collection -> catalog.add(IdleOptions.setAside(collection.encode())));
    catalog.close().openArray("views");
    views.forEach(view -> catalog.add(named(view.namespace(), view.options()).build()));
    return catalog.close().build();
  }

  /**
   * Reads what {@link #encode} wrote in another set.
   *
   * @throws TapdbException if it is malformed, or has something that this version does not know
   */
  public static OriginCatalog decode(Doc catalog, StoredDefinitions stored) {
    Fields fields = OriginChecks.fields(catalog);
    OriginCatalog read =
        new OriginCatalog(
            fields.each("databases", OriginCatalog::offer),
            fields.each("collections", collection -> Defined.decode(collection, stored)),
            fields.each("views", view -> view(view, stored)));
    OriginChecks.requireDistinct(read.databases.stream().map(DatabaseRole::database), "db");
    OriginChecks.requireDistinct(read.collections.stream().map(Defined::uuid), "uuid");
    OriginChecks.requireDistinct(
        Stream.concat(
            read.collections.stream().map(Defined::namespace),
            read.views.stream().map(ViewEntry::namespace)),
        "name");
    return read;
  }

  private static DatabaseRole offer(Fields fields) {
    DatabaseRole role = OriginChecks.role(fields);
    OriginChecks.require(!INTERNAL.contains(role.database()), "db");
    OriginChecks.require(role.kind() == DatabaseRole.Kind.CARRIED, "role");
    OriginChecks.require(role.lineage() != null, "lineage");
    return role;
  }

  private static ViewEntry view(Fields fields, StoredDefinitions stored) {
    stored.checkView(nameIn(fields), fields.doc("options"));
    return new ViewEntry(nameIn(fields), fields.doc("options"), 0);
  }

  private static DocWriter named(Namespace namespace, Doc options) {
    return new DocWriter()
        .put("db", namespace.database())
        .put("name", namespace.collection())
        .put("options", options);
  }

  private static Namespace nameIn(Fields fields) {
    return OriginChecks.name(fields, fields.string("db"), "name");
  }
}
