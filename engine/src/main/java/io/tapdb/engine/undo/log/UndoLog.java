// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.undo.log;

import static java.util.Objects.requireNonNull;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.Requester;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.Signature;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.engine.undo.decide.BackPatch;
import io.tapdb.engine.undo.decide.Change;
import io.tapdb.engine.undo.decide.StatementIds;
import io.tapdb.oplog.OpTime;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what each write replaces. Every member derives it from the entries that it applies, so it
 * needs no network and no sync, and is right after a rollback, a recovery or an initial sync.
 *
 * <p>Changes gather in a {@link LogRow}, which is put when it is full, before each seal, and for a
 * reader. So a write costs a copy and no version of its own. Used by the lane, but for {@link
 * #sign}, {@link #settings}, {@link #reach} and {@link #starve}.
 */
public final class UndoLog {
  private static final byte[] NOTHING = {};
  private static final String NO_ROOM = "there was no room for old values";

  private final VersionStore store;
  private final Signers signers;
  private final OpenSummaries summaries;
  private final Map<Long, Watcher> watchers = new ConcurrentHashMap<>();
  private volatile UndoSettings settings;
  private volatile boolean starved;
  private @Nullable LogRow row;
  private long rowNumber;
  private volatile long rowTimestamp;
  private long changeTimestamp;
  private long wallMillis;
  private @Nullable Signature signature;
  private boolean isInGroup;

  /** Is told of each change, on the lane and before it is visible. */
  public interface Watcher {
    void changed(LoggedChange change, long timestamp);
  }

  public UndoLog(VersionStore store) {
    this.store = store;
    this.signers = new Signers(store);
    this.summaries = new OpenSummaries(store);
    try (Snapshot now = store.open()) {
      settings = UndoSettings.read(now);
      rowTimestamp = now.timestamp();
      if (settings.since() != 0) {
        continueAfterLastRow(now);
      }
    }
    store.beforeSeal(this::putAll);
  }

  private void continueAfterLastRow(Snapshot now) {
    try (EntryCursor rows = now.scan(Tables.UNDO_LOG, KeyRange.ALL, true)) {
      if (rows.next()) {
        rowTimestamp = LogRow.timestamp(rows.key());
        rowNumber = LogRow.number(rows.key());
      }
    }
  }

  public UndoSettings settings() {
    return settings;
  }

  public boolean isOn() {
    return settings.enabled();
  }

  /** Sets whether the disk is so full that only the fact of a change is kept. */
  public void starve(boolean isShort) {
    starved = isShort;
  }

  /** The timestamp after which a snapshot has every change. */
  public long reach(Snapshot snapshot) {
    long since = UndoSettings.read(snapshot).since();
    try (EntryCursor rows = snapshot.scan(Tables.UNDO_LOG, KeyRange.ALL, false)) {
      long kept = rows.next() ? LogRow.timestamp(rows.value()) : rowTimestamp;
      return Long.compareUnsigned(kept, since) > 0 ? kept : since;
    }
  }

  public Signers signers() {
    return signers;
  }

  /**
   * The signature for a plan of that operation; null if it needs none.
   *
   * @param transaction the number of its transaction's statement; 0 outside of one
   */
  public @Nullable Signature sign(Operation operation, long transaction, InstantSource clock) {
    Requester requester = isOn() ? operation.requester() : null;
    if (requester == null) {
      return null;
    }
    if (transaction != 0 || requester.batch() == null) {
      return signers.sign(requester, transaction, null);
    }
    if (requester.statement() == 0) {
      requester.statement(signers.newStatement(clock.millis()));
    }
    return signers.sign(requester, requester.statement(), requester.batch());
  }

  /** Takes the settings of an entry. */
  public void configure(Doc logged, OpTime opTime) {
    putAll();
    UndoSettings next = UndoSettings.decode(logged, opTime.timestamp());
    if (next.since() != settings.since()) {
      summaries.clear();
      signers.forget();
    }
    settings = next;
    store.put(Tables.UNDO_SETTINGS, UndoSettings.KEY, opTime, next.encode().toByteArray());
  }

  /**
   * Says where the next changes come from.
   *
   * @param signed null for the node's own work
   * @param inGroup whether they belong to a transaction or a link's task, and so not to expiry
   */
  public void next(long wall, @Nullable Signature signed, boolean inGroup) {
    wallMillis = wall;
    signature = signed;
    isInGroup = inGroup;
  }

  /** Computes the costly part of an update for {@link #written}; null for any other change. */
  public byte @Nullable [] prepare(@Nullable Doc before, @Nullable Doc after) {
    return isOn() && before != null && after != null ? old(before, after) : null;
  }

  /**
   * Takes a change of a document; one of its versions may be null.
   *
   * @param prepared what {@link #prepare} has returned for it, or null
   */
  public void written(
      CollectionEntry collection,
      @Nullable Doc before,
      @Nullable Doc after,
      byte @Nullable [] prepared,
      OpTime opTime) {
    if (!concerns(collection.namespace()) || (before == null && after == null)) {
      return;
    }
    Change.Kind kind =
        before == null
            ? Change.Kind.INSERT
            : after == null ? Change.Kind.DELETE : Change.Kind.UPDATE;
    Signature by =
        signature == null && !isInGroup && after == null ? expiry(collection, opTime) : signature;
    String whyNotKept = whyNotKept(collection);
    if (by != null && open(by, opTime)) {
      summaries.count(collection, kind, whyNotKept);
    }
    boolean isKept = whyNotKept == null;
    add(
        new LoggedChange(
            collection.recordTable(),
            isKept ? wallMillis : 0,
            by == null || !isKept ? 0 : by.by(),
            by == null || !isKept ? 0 : by.statement(),
            isKept ? kind : null,
            isKept ? requireNonNull(after == null ? before : after).get("_id") : Value.MISSING,
            !isKept ? NOTHING : prepared == null ? old(before, after) : prepared),
        opTime);
  }

  private boolean concerns(Namespace name) {
    return isOn()
        && !Catalog.isOfNode(name.database())
        && (name.isUnfinishedOutput() || !name.isSystem());
  }

  private @Nullable String whyNotKept(CollectionEntry collection) {
    return starved ? NO_ROOM : settings.whyNotKept(collection);
  }

  private static byte[] old(@Nullable Doc before, @Nullable Doc after) {
    if (before == null) {
      return NOTHING;
    }
    return after == null ? before.toByteArray() : BackPatch.between(before, after);
  }

  /** What expiry deletes from a collection within one hour is one statement. */
  private static Signature expiry(CollectionEntry collection, OpTime opTime) {
    long hour = opTime.seconds() - opTime.seconds() % Signers.PERIOD_SECONDS;
    return new Signature(Signers.EXPIRY, StatementIds.of(hour, collection.uuid().hashCode()), null);
  }

  /** Returns whether the change belongs to a statement, which is then the one that is counted. */
  private boolean open(Signature by, OpTime opTime) {
    signers.learn(by, opTime);
    if (by.statement() != 0 && !summaries.select(by.statement())) {
      String unnamed = by.by() == Signers.EXPIRY ? "expiry" : "transaction";
      Value what = by.note() == null ? Value.MISSING : by.note().get("what");
      summaries.begin(
          new Summary(
              by.statement(),
              what.isString() ? what.string() : unnamed,
              by.by(),
              wallMillis,
              opTime.timestamp()));
    }
    return by.statement() != 0;
  }

  private void add(LoggedChange change, OpTime opTime) {
    if (row == null) {
      row = new LogRow();
    }
    row.add(change);
    changeTimestamp = opTime.timestamp();
    if (!watchers.isEmpty()) {
      watchers.values().forEach(watcher -> watcher.changed(change, opTime.timestamp()));
    }
    if (row.isFull()) {
      putAll();
    }
  }

  /**
   * Takes the drop of a collection.
   *
   * @param renamed the collection that takes its name; null for none
   * @return whether its records have to stay
   */
  public boolean dropped(
      CollectionEntry collection, @Nullable CollectionEntry renamed, OpTime opTime) {
    Namespace name = collection.namespace();
    String why = whyNotKept(collection);
    Dropped dropped =
        new Dropped(
            signature == null ? 0 : signature.statement(),
            opTime.timestamp(),
            name,
            collection.recordTable(),
            store.totals(collection.recordTable()).records(),
            "",
            Dropped.definitionOf(collection, renamed));
    return note(why == null ? dropped : dropped.withoutRecords(why), opTime) && why == null;
  }

  /** Takes the drop of a view. */
  public void dropped(ViewEntry view, OpTime opTime) {
    long statement = signature == null ? 0 : signature.statement();
    Doc definition = Dropped.definitionOf(view);
    note(
        new Dropped(statement, opTime.timestamp(), view.namespace(), 0, 0, "", definition), opTime);
  }

  private boolean note(Dropped dropped, OpTime opTime) {
    Namespace name = dropped.namespace();
    if (dropped.statement() == 0 || !concerns(name) || name.isUnfinishedOutput()) {
      return false;
    }
    open(requireNonNull(signature), opTime);
    summaries.countDrop();
    store.put(Tables.UNDO_DROPS, dropped.key(), opTime, dropped.encode());
    // only its rows say how far back the log reaches
    add(new LoggedChange(dropped.table(), 0, 0, 0, null, Value.MISSING, NOTHING), opTime);
    return true;
  }

  /** Puts all that has gathered, so that a snapshot has it once the newest entry is visible. */
  public void putAll() {
    summaries.putAll();
    if (row != null && !row.isEmpty()) {
      byte[] key = LogRow.key(changeTimestamp, ++rowNumber);
      store.put(Tables.UNDO_LOG, key, store.newest(), row.take(rowTimestamp));
      rowTimestamp = changeTimestamp;
    }
  }

  /**
   * Has a watcher told of every later change, until {@link #unwatch}.
   *
   * @return the last row with earlier ones
   * @throws TapdbException if that undo is running already
   */
  public LogReader.End watch(long undo, Watcher watcher) {
    if (watchers.putIfAbsent(undo, watcher) != null) {
      throw new TapdbException(
          ErrorCode.CONFLICTING_OPERATION_IN_PROGRESS, "this undo is running already");
    }
    return end();
  }

  /** Puts all that has gathered, and returns the last row. */
  public LogReader.End end() {
    putAll();
    return new LogReader.End(rowNumber, rowTimestamp);
  }

  /** May be called on any thread. */
  public void unwatch(long undo, Watcher watcher) {
    watchers.remove(undo, watcher);
  }

  /** Gives up the records of a dropped collection, and with {@code whole} its row too. */
  void release(Dropped dropped, boolean whole) {
    try (Snapshot now = store.openUnpublished()) {
      if (!Arrays.equals(now.get(Tables.UNDO_DROPS, dropped.key()), dropped.encode())) {
        return;
      }
    } catch (TapdbException | DamagedDataException closedOrDamaged) {
      return;
    }
    byte[] rest = whole ? null : dropped.withoutRecords("there was no room to keep it").encode();
    store.put(Tables.UNDO_DROPS, dropped.key(), store.newest(), rest);
    if (dropped.table() != 0) {
      store.noteDropped(List.of(dropped.table()));
    }
  }
}
