// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.parameter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.modify.DocumentEdit;
import io.tapdb.engine.modify.StoredDocuments;
import io.tapdb.engine.request.QuerySettings;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.RunningOperation;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The query settings of the set: one replicated document for each {@link QueryShape}, beside the
 * other settings in {@code admin.system.version}. While there are none, no shape is computed.
 * Thread-safe; for use while the data are open.
 */
public final class StoredQuerySettings {
  private static final Namespace STORED = Compatibility.VERSIONS;
  private static final String ID_PREFIX = "querySettings.";
  private static final int MAX_BYTES = 2 << 20;

  /**
   * The settings of one shape.
   *
   * @param query one of that shape; missing if only the hash was given
   */
  public record Entry(String hash, QuerySettings settings, Value query) {
    private static Entry of(Doc stored) {
      return new Entry(
          stored.get("queryShapeHash").string(),
          new QuerySettings(stored.get("settings").doc()),
          stored.get("representativeQuery"));
    }

    public DocWriter write(DocWriter into) {
      return into.put("queryShapeHash", hash)
          .put("settings", settings.document())
          .put("representativeQuery", query);
    }

    private int bytes() {
      return 2 * hash.length() + settings.document().length() + query.length();
    }
  }

  private final SystemCache<Map<String, Entry>> cache;

  public StoredQuerySettings(NodeData data) {
    this.cache = new SystemCache<>(data, StoredQuerySettings::read);
  }

  /** Whether there are none for sure. Cheap; all other methods may wait for the disk. */
  public boolean areNone() {
    Map<String, Entry> entries = cache.ifFresh();
    return entries != null && entries.isEmpty();
  }

  /** Whether {@link #of} would read the data. */
  public boolean areStale() {
    return cache.ifFresh() == null;
  }

  /**
   * The settings for the query that a request runs or explains.
   *
   * @throws TapdbException if it is to be run, and they reject it
   */
  public QuerySettings of(RunningOperation request) {
    Map<String, Entry> entries = entries();
    if (entries.isEmpty() || Catalog.isOfNode(request.database())) {
      return QuerySettings.NONE;
    }
    Doc command = request.command();
    Value explain = command.get("explain");
    Doc query = explain.isDocument() ? explain.doc() : command;
    Entry entry =
        QueryShape.existsFor(query)
            ? entries.get(QueryShape.hash(request.database(), query, request))
            : null;
    if (entry == null) {
      return QuerySettings.NONE;
    }
    if (entry.settings().rejects() && !explain.isDocument() && !explain.sameBytes(Value.TRUE)) {
      throw new TapdbException(
          ErrorCode.QUERY_REJECTED_BY_SETTINGS,
          "the query settings reject queries of the shape " + entry.hash());
    }
    return entry.settings();
  }

  /** All entries by their hashes, oldest first. */
  public Map<String, Entry> entries() {
    return cache.get();
  }

  private static Map<String, Entry> read(StoredDocuments stored) {
    Map<String, Entry> entries = new LinkedHashMap<>();
    stored.forEach(
        STORED,
        document -> {
          Value id = document.get("_id");
          if (id.isString() && id.string().startsWith(ID_PREFIX)) {
            Entry entry = Entry.of(document);
            entries.put(entry.hash(), entry);
          }
        });
    return Collections.unmodifiableMap(entries);
  }

  /**
   * Stores the entry of a shape, and returns it.
   *
   * @param change makes it from the one before, or from null
   */
  public static Entry put(DocumentEdit edit, String hash, UnaryOperator<Entry> change) {
    Map<String, Entry> entries = new HashMap<>(read(edit.stored()));
    Entry entry = entries.compute(hash, (same, before) -> change.apply(before));
    if (bytes(entries.values()) > MAX_BYTES) {
      throw new TapdbException(
          ErrorCode.BSON_OBJECT_TOO_LARGE,
          "all query settings together may take " + MAX_BYTES + " bytes; remove some");
    }
    edit.put(STORED, entry.write(new DocWriter().put("_id", ID_PREFIX + hash)).build());
    return entry;
  }

  public static void remove(DocumentEdit edit, String hash) {
    edit.remove(STORED, ID_PREFIX + hash);
  }

  private static int bytes(Collection<Entry> entries) {
    return entries.stream().mapToInt(Entry::bytes).sum();
  }

  /** The section of {@code serverStatus}. */
  public void status(DocWriter into) {
    Collection<Entry> all = entries().values();
    into.put("count", all.size())
        .put("size", bytes(all))
        .putCount("rejectCount", all.stream().filter(each -> each.settings().rejects()).count());
  }
}
