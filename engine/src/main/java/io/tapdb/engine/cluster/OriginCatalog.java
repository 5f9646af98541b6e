// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.cluster;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.ViewEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/** The databases that an origin offers, with their definitions at one moment. */
public record OriginCatalog(
    List<DatabaseRole> databases, List<Defined> collections, List<ViewEntry> views) {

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
      long documents) {

    private static Defined of(CollectionEntry collection, ReadView moment) {
      List<IndexEntry> indexes = collection.indexes().stream().skip(1).toList();
      return new Defined(
          collection.namespace(),
          collection.uuid(),
          collection.options(),
          indexes.stream().filter(index -> !index.building()).map(IndexEntry::spec).toList(),
          indexes.stream().filter(IndexEntry::building).map(IndexEntry::name).toList(),
          moment.snapshot().totals(collection.recordTable()).records());
    }

    private Doc encode() {
      DocWriter fields =
          named(namespace, options)
              .put("uuid", CollectionEntry.valueOf(uuid))
              .put("documents", documents)
              .openArray("indexes");
      indexes.forEach(fields::add);
      fields.close().openArray("building");
      building.forEach(fields::add);
      return fields.close().build();
    }

    private static Defined decode(Doc fields) {
      return new Defined(
          nameIn(fields),
          CollectionEntry.uuidOf(fields.get("uuid")),
          fields.get("options").doc(),
          list(fields.get("indexes"), Value::doc),
          list(fields.get("building"), Value::string),
          fields.get("documents").int64());
    }
  }

  /** What this set offers at that moment. */
  public static OriginCatalog of(ReadView moment) {
    List<DatabaseRole> databases = moment.catalog().cluster().all(DatabaseRole.Kind.CARRIED);
    List<Defined> collections = new ArrayList<>();
    List<ViewEntry> views = new ArrayList<>();
    for (DatabaseRole role : databases) {
      for (CollectionEntry collection : moment.catalog().inDatabase(role.database())) {
        collections.add(Defined.of(collection, moment));
      }
      views.addAll(moment.catalog().viewsIn(role.database()));
    }
    return new OriginCatalog(databases, collections, views);
  }

  /** The form in which it travels. */
  public Doc encode() {
    DocWriter catalog = new DocWriter().openArray("databases");
    databases.forEach(role -> catalog.add(role.encode()));
    catalog.close().openArray("collections");
    collections.forEach(collection -> catalog.add(collection.encode()));
    catalog.close().openArray("views");
    views.forEach(view -> catalog.add(named(view.namespace(), view.options()).build()));
    return catalog.close().build();
  }

  /** Reads what {@link #encode} wrote. */
  public static OriginCatalog decode(Doc catalog) {
    return new OriginCatalog(
        list(catalog.get("databases"), role -> DatabaseRole.decode(role.doc())),
        list(catalog.get("collections"), collection -> Defined.decode(collection.doc())),
        list(
            catalog.get("views"),
            view -> new ViewEntry(nameIn(view.doc()), view.doc().get("options").doc(), 0)));
  }

  private static DocWriter named(Namespace namespace, Doc options) {
    return new DocWriter()
        .put("db", namespace.database())
        .put("name", namespace.collection())
        .put("options", options);
  }

  private static Namespace nameIn(Doc fields) {
    return new Namespace(fields.get("db").string(), fields.get("name").string());
  }

  /** The items of an array. */
  static <T> List<T> list(Value array, Function<Value, T> reader) {
    List<T> items = new ArrayList<>();
    FieldCursor item = array.doc().fields();
    while (item.next()) {
      items.add(reader.apply(item.value()));
    }
    return items;
  }
}
