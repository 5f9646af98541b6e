// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.report;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.CollectionLink;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkRows;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import io.tapdb.links.feed.FeedHolds;
import io.tapdb.links.feed.Feeds;
import io.tapdb.links.run.LinkStatus;
import io.tapdb.links.run.Links;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.ProcessFacts;
import io.tapdb.replica.port.RollbackFiles;
import io.tapdb.replica.port.SetView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What one member knows about its collections, the links into them, and their readers. */
public final class MemberReport {
  /** In a link inside the set: the present name of its origin; null if that does not exist. */
  static final String FOLLOWS = "follows";

  private final NodeData data;
  private final Membership member;
  private final ProcessFacts process;
  private final NodeClock clock;
  private final Feeds feeds;
  private final Links links;
  private final RollbackFiles rollbackFiles;
  private final boolean inMemory;
  private final List<Supplier<List<Doc>>> moreLinks = new CopyOnWriteArrayList<>();

  public MemberReport(
      NodeData data,
      Membership member,
      ProcessFacts process,
      NodeClock clock,
      Feeds feeds,
      Links links,
      RollbackFiles rollbackFiles,
      boolean inMemory) {
    this.data = data;
    this.member = member;
    this.process = process;
    this.clock = clock;
    this.feeds = feeds;
    this.links = links;
    this.rollbackFiles = rollbackFiles;
    this.inMemory = inMemory;
  }

  void addLinks(Supplier<List<Doc>> rows) {
    moreLinks.add(rows);
  }

  /**
   * The report. It has all collections in {@code local}, whichever page is asked for. The data must
   * be open.
   */
  DocWriter of(ReportScope scope) {
    SetView view = member.view();
    String host = view.self().map(self -> self.host().toString()).orElse(process.hostAndPort());
    Namespace only = scope.only();
    Predicate<String> isWanted = name -> only == null || only.toString().equals(name);
    List<LinkStatus> statuses = links.statuses();
    List<Doc> linkRows = linkRows(statuses, isWanted, host);
    feeds.holds().refresh();
    List<Doc> readers = new ArrayList<>(readers(statuses));
    readers.removeIf(row -> !isWanted.test(row.get("ns").string()));
    Map<String, Long> lost = new TreeMap<>(rollbackFiles.lostDocuments());
    lost.keySet().removeIf(isWanted.negate());

    DocWriter report =
        new DocWriter(4096)
            .put("host", host)
            .put("writable", view.isWritable() || !member.isInSet())
            .put("term", view.term())
            .putDocs("links", linkRows)
            .openArray("lost");
    lost.forEach((name, count) -> report.addOpen().put("ns", name).put("documents", count).close());
    report.close().openArray("collections");
    List<Doc> local = new ArrayList<>();
    try (ReadView own = view(true)) {
      listed(scope.whole(), Collections.emptyNavigableSet(), own.catalog())
          .forEachRemaining(each -> local.add(row(each, own, only != null)));
    }
    Value next = page(scope, linkRows, readers, bytesOf(local), report);
    local.forEach(report::add);
    return report.close().putDocs("readers", readers).put(ReportScope.NEXT, next);
  }

  private List<Doc> linkRows(List<LinkStatus> statuses, Predicate<String> isWanted, String host) {
    List<Doc> rows = new ArrayList<>();
    for (LinkStatus status : statuses) {
      if (isWanted.test(status.label().target())) {
        DocWriter row = new DocWriter().put("member", host);
        status.write(row, clock.millis());
        status.writeSkipped(row);
        row.put(FOLLOWS, follows(status));
        row.put("obsolete", status.definition().isObsolete() ? Value.TRUE : Value.MISSING);
        rows.add(row.build());
      }
    }
    moreLinks.stream()
        .flatMap(more -> more.get().stream())
        .filter(row -> isWanted.test(row.get("target").string()))
        .forEach(row -> rows.add(new DocWriter().put("member", host).copyAll(row).build()));
    return rows;
  }

  private Value follows(LinkStatus link) {
    if (link.definition().isRemote()) {
      return Value.MISSING;
    }
    try (ReadView view = view(false)) {
      UUID uuid = link.row().origin();
      CollectionEntry found = uuid == null ? null : view.catalog().find(uuid);
      found = found == null ? view.catalog().find(Namespace.parse(link.label().origin())) : found;
      return found == null ? Value.NULL : Value.of(found.namespace().toString());
    }
  }

  private ReadView view(boolean isLocal) {
    return data.engine().links().readView(new LinkId("", isLocal), ReadAt.NEWEST);
  }

  /**
   * Writes the replicated collections that fit, and adds those who read their whole databases.
   *
   * @param reserved the bytes that the report will get besides these and the readers
   * @return the last name if more follow
   */
  private Value page(
      ReportScope scope, List<Doc> linkRows, List<Doc> readers, long reserved, DocWriter into) {
    Map<String, List<FeedHolds.Row>> ofDatabases = new HashMap<>();
    for (FeedHolds.Row row : feeds.holds().readers()) {
      row.namespaces().stream()
          .filter(name -> !name.contains("."))
          .forEach(name -> ofDatabases.computeIfAbsent(name, any -> new ArrayList<>()).add(row));
    }
    long room = ReportScope.MAX_BYTES - reserved - bytesOf(readers);
    try (ReadView view = view(false)) {
      Iterator<CollectionEntry> all =
          listed(scope, ReportScope.namedBy(linkRows, readers), view.catalog());
      String last = "";
      for (long count = 0; all.hasNext(); count++) {
        CollectionEntry each = all.next();
        String name = each.namespace().toString();
        Doc row = row(each, view, scope.only() != null);
        List<Doc> more =
            ofDatabases.getOrDefault(each.namespace().database(), List.of()).stream()
                .map(reader -> reader(name, reader))
                .toList();
        room -= bytesOf(more);
        if (count == scope.limit() || (count > 0 && into.size() + bytesOf(List.of(row)) > room)) {
          return Value.of(last);
        }
        into.add(row);
        readers.addAll(more);
        last = name;
      }
      return Value.MISSING;
    }
  }

  private static Iterator<CollectionEntry> listed(
      ReportScope scope, NavigableSet<String> linked, Catalog catalog) {
    if (scope.only() != null) {
      return Stream.ofNullable(catalog.find(scope.only())).iterator();
    }
    Stream<CollectionEntry> all =
        scope.linkedOnly()
            ? linked.tailSet(scope.after(), false).stream().map(catalog::named)
            : catalog.after(scope.after()).stream();
    return all.filter(each -> each != null && isOfUsers(each.namespace())).iterator();
  }

  static long bytesOf(List<Doc> rows) {
    return rows.stream().mapToLong(row -> row.length() + ReportScope.ELEMENT_BYTES).sum();
  }

  private Doc row(CollectionEntry collection, ReadView view, boolean withOptions) {
    DocWriter row = new DocWriter();
    collection(collection, view, row);
    Doc options = collection.options();
    return row.put("options", withOptions ? Value.of(LinkOptions.shown(options)) : Value.MISSING)
        .build();
  }

  private static boolean isOfUsers(Namespace name) {
    return !name.isSystem()
        && !name.isUnfinishedOutput()
        && !name.database().equals("admin")
        && !name.database().equals("config");
  }

  private void collection(CollectionEntry collection, ReadView view, DocWriter into) {
    CollectionTotals totals = view.snapshot().totals(collection.recordTable());
    long first = totals.records() == 0 ? 0 : firstRecordId(collection, view);
    Doc options = collection.options();
    boolean isMirror = LinkOptions.isMirror(collection);
    boolean isVolatile = inMemory || options.get("storage").sameBytes(Value.of("memory"));
    into.put("ns", collection.namespace().toString())
        .put("storage", isVolatile ? "Memory" : "File")
        .put("replication", isMirror ? "Mirror" : options.has(LinkOptions.SOURCES) ? "Sourced" : "")
        .put("writable", !isMirror && !options.has(LinkOptions.WRITABLE))
        .putCount("documents", totals.records())
        .putCount("bytes", totals.bytes())
        .putCount("firstRecordId", first)
        .putCount("lastRecordId", totals.lastRecordId());
    long gaps = first == 0 ? 0 : totals.lastRecordId() - first + 1 - totals.records();
    CollectionLink mirror = isMirror ? LinkOptions.of(collection).getFirst() : null;
    if (gaps > 0 && feeds.lineages().isPartial(collection.uuid())) {
      // the gaps that the query of a copy has left look like those of deletes
      into.put("deleted", Value.NULL);
    } else if (gaps == 0 || mirror == null || mirror.filter().isEmpty()) {
      into.putCount("deleted", gaps);
    } else {
      // a filter leaves gaps too; nothing was deleted if all that the link has written is there
      LinkRow row = LinkRows.read(view.snapshot(), mirror.id());
      boolean hasAll = row != null && row.counts().documents() == totals.records();
      into.put("deleted", hasAll ? Value.of(0) : Value.NULL);
    }
  }

  private static long firstRecordId(CollectionEntry collection, ReadView view) {
    try (EntryCursor records =
        view.snapshot().scanAndCache(collection.recordTable(), KeyRange.ALL, false)) {
      return records.next() ? Tables.recordId(records.key()) : 0;
    }
  }

  /** The links of this set that read its collections, and those of other sets that name one. */
  private List<Doc> readers(List<LinkStatus> statuses) {
    List<Doc> readers = new ArrayList<>();
    try (ReadView view = view(false)) {
      for (LinkStatus status : statuses) {
        if (!status.definition().isRemote()) {
          UUID uuid = status.row().origin();
          CollectionEntry followed = uuid == null ? null : view.catalog().find(uuid);
          String name =
              followed == null ? status.label().origin() : followed.namespace().toString();
          readers.add(reader(name, status.label().target(), status.label().target()).build());
        }
      }
      for (FeedHolds.Row row : feeds.holds().readers()) {
        // a name without a dot stands for all collections of a database
        row.namespaces().stream()
            .filter(name -> name.contains("."))
            .forEach(name -> readers.add(reader(name, row)));
      }
    }
    return readers;
  }

  private static Doc reader(String collection, FeedHolds.Row row) {
    return reader(collection, row.target(), "")
        .putDate("lastContact", row.lastSeenMillis())
        .build();
  }

  /** A reader; the target is empty unless it is a collection of this set. */
  private static DocWriter reader(String collection, String name, String target) {
    return new DocWriter().put("ns", collection).put("name", name).put("target", target);
  }
}
