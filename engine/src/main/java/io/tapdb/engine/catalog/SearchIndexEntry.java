// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.Fields;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.List;

/**
 * One search index of a collection in the catalog. Its files are each member's own.
 *
 * @param id its identity for clients, which an update does not change
 * @param definition as it was given
 * @param version the number of updates so far
 * @param createdMillis when this version was defined
 * @param since the timestamp of the entry that defined this version
 * @param table holds a row for each change of a document
 */
public record SearchIndexEntry(
    String id,
    String name,
    String type,
    Doc definition,
    int version,
    long createdMillis,
    long since,
    int table) {
  /** The field of a logged {@code collMod} that creates a search index or replaces its version. */
  public static final String PUT = "searchIndex";

  /** The field of a logged {@code collMod} with the id of a search index to drop. */
  public static final String DROP = "dropSearchIndex";

  private static final String LIST = "searchIndexes";

  /** Keeps the definition, but not the row or log entry that it is a part of. */
  public SearchIndexEntry {
    definition = definition.detached();
  }

  /** Whether a logged command changes a search index, and nothing else. */
  public static boolean isChangedBy(Doc command) {
    return "collMod".equals(command.firstName()) && (command.has(PUT) || command.has(DROP));
  }

  /** The command that logs this index for a collection. */
  public Doc putIn(CollectionEntry collection) {
    return new DocWriter()
        .put("collMod", collection.namespace().collection())
        .put(PUT, logged())
        .build();
  }

  /** The command that logs the end of this index. */
  public Doc dropFrom(CollectionEntry collection) {
    return new DocWriter()
        .put("collMod", collection.namespace().collection())
        .put(DROP, id)
        .build();
  }

  /** Its form in the oplog, in which it also travels to other sets. */
  public Doc logged() {
    return new DocWriter()
        .put("id", id)
        .put("name", name)
        .put("type", type)
        .put("definition", definition)
        .put("version", version)
        .putDate("createdAt", createdMillis)
        .build();
  }

  /** Reads the logged form that another set has sent; its definition is not checked. */
  public static SearchIndexEntry received(Fields logged) {
    return new SearchIndexEntry(
        logged.string("id"),
        logged.string("name"),
        logged.string("type"),
        logged.doc("definition"),
        logged.typed("version", BsonTypes.INT32).int32(),
        logged.typed("createdAt", BsonTypes.DATE).int64(),
        0,
        0);
  }

  /** Reads the search indexes of a collection that another set has described. */
  public static List<SearchIndexEntry> receivedIn(Fields collection) {
    return collection.has(LIST) ? collection.each(LIST, SearchIndexEntry::received) : List.of();
  }

  /** Adds some to the description of a collection, unless there are none. */
  public static DocWriter send(List<SearchIndexEntry> all, DocWriter collection) {
    return all.isEmpty()
        ? collection
        : collection.putDocs(LIST, all.stream().map(SearchIndexEntry::logged).toList());
  }

  static SearchIndexEntry ofLogged(Doc logged, long since, int table) {
    return new SearchIndexEntry(
        logged.get("id").string(),
        logged.get("name").string(),
        logged.get("type").string(),
        logged.get("definition").doc(),
        logged.get("version").int32(),
        logged.get("createdAt").int64(),
        since,
        table);
  }

  /** Its form in the catalog and in its own files. */
  public Doc encode() {
    return new DocWriter().copyAll(logged()).put("since", since).put("table", table).build();
  }

  public static SearchIndexEntry decode(Doc row) {
    return ofLogged(row, row.get("since").int64(), row.get("table").int32());
  }
}
