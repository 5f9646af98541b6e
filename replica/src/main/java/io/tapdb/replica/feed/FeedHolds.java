// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.feed;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.Engine;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogHold;
import io.tapdb.replica.data.NodeData;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps the oplog for the readers of feeds. Each has a row in {@code config.feeds}, so every member
 * holds its oplog from the oldest of them, also after a failover or a restart. A hold gives way
 * when the oplog reaches twice its size. Thread-safe.
 */
public final class FeedHolds {
  /** The collection of the rows. */
  public static final Namespace ROWS = new Namespace("config", "feeds");

  /** The command with which a secondary passes a row to the primary. */
  static final String COMMAND = "_feedHold";

  static final int MOST_READERS = 1000;

  private static final int MOST_NAMESPACES = 1000;
  private static final long MOVE_MILLIS = 10_000;
  private static final long SEEN_MILLIS = 60_000;
  private static final long FORGET_MILLIS = 24 * 3_600_000;

  private final FeedParts parts;
  private final HoldWrites writes;
  private final List<Supplier<OpTime>> others = new CopyOnWriteArrayList<>();

  /** What readers have told this member lately. */
  private final Map<String, Row> reported = new TreeMap<>();

  private Map<String, Row> stored = Map.of();

  /** Guards the rest, and may be held while the disk is read. */
  private final Object holding = new Object();

  private long storedAt;
  private Oplog oplog;
  private OplogHold hold;

  /**
   * What the origin knows of one reader.
   *
   * @param target where its documents go
   * @param namespaces the collection that it reads, or the names of its first 1,000 databases
   * @param held the entry after which the oplog is kept for it, or {@link OpTime#NULL}
   */
  public record Row(
      String name,
      String target,
      List<String> namespaces,
      OpTime held,
      long lastSeenMillis,
      Doc note) {
    public Row {
      namespaces = namespaces.stream().limit(MOST_NAMESPACES).toList();
    }

    /** Whether it is a named reader, whose name is the target, rather than a link. */
    public boolean isNamedReader() {
      return name.startsWith(NamedReader.PREFIX);
    }

    /** Whether it stands for a {@link FeedReader#leaving} reader; such a row is never stored. */
    private boolean hasLeft() {
      return target.isEmpty() && held.equals(OpTime.NULL);
    }

    Doc toDoc() {
      DocWriter row = new DocWriter().put("_id", name).put("target", target);
      Fields.put(Fields.putTexts(row, "namespaces", namespaces), "held", held);
      return row.putDate("lastSeen", lastSeenMillis).put("note", note).build();
    }

    /**
     * Reads a row.
     *
     * @throws TapdbException if it is malformed
     */
    public static Row parse(Doc row) {
      Fields fields = new Fields(row);
      return new Row(
          fields.text("_id"),
          fields.text("target"),
          fields.texts("namespaces"),
          fields.in("held").opTime(),
          fields.typed("lastSeen", BsonTypes.DATE).int64(),
          fields.doc("note").detached());
    }

    /** Whether it is worth a write in place of the stored one, which may be null. */
    private boolean replaces(Row old) {
      if (old == null) {
        return true;
      }
      boolean moved =
          !held.equals(old.held) || !note.sameBytes(old.note) || !namespaces.equals(old.namespaces);
      return lastSeenMillis - old.lastSeenMillis >= (moved ? MOVE_MILLIS : SEEN_MILLIS)
          || (moved && old.held.equals(OpTime.NULL) && !held.equals(OpTime.NULL));
    }
  }

  FeedHolds(FeedParts parts) {
    this.parts = parts;
    this.writes = new HoldWrites(parts);
  }

  /**
   * Adds readers whose positions are stored elsewhere in the set.
   *
   * @param oldest the oldest of their committed positions, or {@link OpTime#NULL}; called every
   *     second inside {@link NodeData#use}
   */
  public void alsoHold(Supplier<OpTime> oldest) {
    others.add(oldest);
  }

  /** All readers in order of their names, with what they have told this member most recently. */
  public synchronized List<Row> readers() {
    Map<String, Row> all = new TreeMap<>(stored);
    reported.forEach((name, row) -> all.merge(name, row, FeedHolds::newer));
    return all.values().stream().filter(row -> !row.hasLeft()).toList();
  }

  private static Row newer(Row stored, Row reported) {
    return stored.lastSeenMillis() > reported.lastSeenMillis() ? stored : reported;
  }

  /** Notes the reader of a request that is answered. */
  void note(FeedRequest request, FeedMessage answer) {
    FeedReader reader = request.reader();
    if (reader.name().isEmpty()) {
      return;
    }
    List<String> namespaces =
        switch (request.subject()) {
          case FeedSubject.Databases databases -> databases.names();
          case FeedSubject.OneCollection one ->
              List.of(
                  (answer.collection() == null ? one.namespace() : answer.collection().namespace())
                      .toString());
        };
    note(new Row(reader.name(), reader.target(), namespaces, reader.held(), now(), reader.note()));
  }

  /** Notes a reader of this member or another one. Those beyond the limit get no hold. */
  public synchronized void note(Row row) {
    boolean known = reported.containsKey(row.name()) || stored.containsKey(row.name());
    boolean fits = known || Math.max(reported.size(), stored.size()) < MOST_READERS;
    if (fits && !row.isNamedReader()) {
      reported.merge(row.name(), row, FeedHolds::newer);
    }
  }

  private long now() {
    return parts.ports().clock().millis();
  }

  void tick() {
    var unused =
        parts
            .data()
            .use(
                () -> {
                  refresh();
                  writeRows();
                });
  }

  /** Reads the rows if they have changed, and moves the hold; inside {@link NodeData#use}. */
  public void refresh() {
    synchronized (holding) {
      readRows();
      hold();
    }
  }

  private void readRows() {
    Engine engine = parts.data().engine();
    long changed = engine.reads().newestChange(ROWS);
    if (changed == storedAt) {
      return;
    }
    storedAt = changed;
    Map<String, Row> rows = new TreeMap<>();
    var unused =
        engine
            .system()
            .read(
                Operation.UNSTOPPABLE,
                documents -> {
                  documents.forEach(ROWS, row -> add(row, rows));
                  return rows;
                });
    synchronized (this) {
      // a row that an operator has deleted comes back only if its reader does
      reported.values().removeIf(row -> isDeleted(row, rows));
      stored = rows;
    }
  }

  private boolean isDeleted(Row row, Map<String, Row> rows) {
    return stored.containsKey(row.name()) && !rows.containsKey(row.name());
  }

  private static void add(Doc stored, Map<String, Row> rows) {
    try {
      Row row = Row.parse(stored);
      rows.put(row.name(), row);
    } catch (TapdbException notOurs) {
      // anybody with the right can insert into the collection
    }
  }

  private void hold() {
    OpTime oldest =
        Stream.concat(readers().stream().map(Row::held), others.stream().map(Supplier::get))
            .filter(held -> !held.equals(OpTime.NULL))
            // by term first, as the oplog compares: a restored row may be of another history
            .min(Comparator.naturalOrder())
            // the entry itself is kept too: it shows that reader and origin have one history
            .map(held -> new OpTime(held.timestamp() - 1, held.term()))
            .orElse(null);
    Oplog present = parts.data().oplog();
    OplogHold before = hold;
    if (present != oplog || !Objects.equals(oldest, before == null ? null : before.from())) {
      oplog = present;
      hold = oldest == null ? null : present.hold(oldest);
      if (before != null) {
        before.close();
      }
    }
  }

  private void writeRows() {
    long now = now();
    List<Row> changed;
    List<Row> left;
    List<String> forgotten;
    synchronized (this) {
      reported.values().removeIf(row -> now - row.lastSeenMillis() > 2 * SEEN_MILLIS);
      changed =
          reported.values().stream().filter(row -> !row.hasLeft() && isDue(row, now)).toList();
      left = reported.values().stream().filter(this::endsStored).toList();
      forgotten =
          readers().stream()
              .filter(row -> !row.isNamedReader() && now - row.lastSeenMillis() > FORGET_MILLIS)
              .map(Row::name)
              .toList();
    }
    if (writes.leads()) {
      writes.write(
          changed, Stream.concat(left.stream().map(Row::name), forgotten.stream()).toList());
    } else {
      changed.forEach(writes::forward);
      left.forEach(writes::forward);
    }
  }

  private boolean endsStored(Row row) {
    Row old = stored.get(row.name());
    return row.hasLeft() && old != null && old.lastSeenMillis() <= row.lastSeenMillis();
  }

  /** The last word of a reader that has fallen silent is stored too. */
  private boolean isDue(Row row, long now) {
    Row old = stored.get(row.name());
    return row.replaces(old)
        || (now - row.lastSeenMillis() > MOVE_MILLIS
            && row.lastSeenMillis() > old.lastSeenMillis());
  }
}
