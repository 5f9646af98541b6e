// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.Namespace;
import io.tapdb.document.Uuids;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.catalog.CatalogUpdate;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.RoleChange;
import io.tapdb.engine.image.PreImages;
import io.tapdb.engine.link.LinkMark;
import io.tapdb.engine.link.LinkRows;
import io.tapdb.engine.searchindex.ChangeRowWriter;
import io.tapdb.engine.session.SessionHead;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.session.StatementMark;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.engine.undo.log.UndoLog;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Applies all changes of state: a primary's commits as well as log entries, in recovery and from
 * other members. Used by one thread at a time.
 */
final class Applier {
  private final VersionStore store;
  private final CatalogHistory catalogs;
  private final PreImages images;
  private final ChangeRowWriter searchRows;
  private final MemoryApplier memory;
  private final UndoLog undo;
  private final SystemWrites systemWrites = new SystemWrites();

  /** The session of the log entries applied last, while its rows are not up to date. */
  private SessionHead session;

  Applier(VersionStore store, CatalogHistory catalogs) {
    this.store = store;
    this.catalogs = catalogs;
    this.images = new PreImages(store);
    this.searchRows = new ChangeRowWriter(store);
    this.undo = new UndoLog(store);
    this.memory = new MemoryApplier(store, catalogs, this);
  }

  MemoryApplier memory() {
    return memory;
  }

  UndoLog undo() {
    return undo;
  }

  SystemWrites systemWrites() {
    return systemWrites;
  }

  /** Puts the versions of one document write, whose record id has been assigned. */
  void apply(DocumentWrite write, OpTime opTime) {
    int table = write.collection().recordTable();
    if (!CommitStaging.put(write, store, opTime)) {
      putVersions(write, opTime);
    }
    if (write.passedOver() != null) {
      memory.passedOver(write.passedOver());
    }
    images.applied(opTime, write.collection(), write.before());
    undo.written(write.collection(), write.before(), write.after(), write.backPatch(), opTime);
    searchRows.written(write.collection(), write.recordId(), opTime);
    store.ages().written(table, write.recordId(), write.insertTime(opTime), opTime);
    store.count(table, write.countChange(), write.bytesChange(), write.recordId(), images.number());
    noteMultikey(write, opTime);
    if (write.before() != null && write.after() != null) {
      noteMoves(write);
    }
    if (write.isExpired()) {
      LinkRows.noteExpired(store, write.collection(), write.recordId(), opTime);
    }
    if (write.collection().namespace().isAdminSystem()) {
      systemWrites.written(write.collection().namespace(), write.recordId(), opTime.timestamp());
    }
  }

  private void putVersions(DocumentWrite write, OpTime opTime) {
    int table = write.collection().recordTable();
    if (write.after() == null) {
      store.put(table, Tables.recordKey(write.recordId()), opTime, null);
    } else if (write.patch() == null
        || !store.patch(table, write.recordId(), opTime, write.patch())) {
      store.putRecord(table, write.recordId(), opTime, write.after());
    }
    KeyPuts.put(write.keys(), store, opTime);
  }

  private void noteMoves(DocumentWrite update) {
    store.noteMove(update.collection().recordTable());
    for (KeyChange key : update.keys()) {
      if (key.value() == null) {
        store.noteMove(key.table());
      }
    }
  }

  /** Puts back a document of a collection in memory; it is not in the log. */
  void refill(DocumentWrite write, OpTime published) {
    int table = write.collection().recordTable();
    store.putRecord(table, write.recordId(), published, write.after());
    store.count(table, 1, write.bytesChange(), write.recordId(), Integer.MAX_VALUE);
    KeyPuts.put(write.keys(), store, published);
    noteMultikey(write, published);
  }

  private void noteMultikey(DocumentWrite write, OpTime opTime) {
    long[] bits = write.newMultikey();
    if (bits != null) {
      noteMultikey(write.collection().uuid(), bits, opTime);
    }
  }

  /**
   * Notes the statement whose write was just applied. It is recorded when {@link SessionHead#put}
   * is called, before the entry becomes visible.
   */
  void note(SessionHead session, StatementMark mark, DocumentWrite write, OpTime opTime) {
    ParsedLogEntry passedOver = write.passedOver();
    if (passedOver != null) {
      Doc inserted = passedOver.isInsert() ? passedOver.object().detached() : null;
      session.record(store, mark, new SessionHead.Change(opTime, passedOver.op(), null, inserted));
      return;
    }
    char op = write.before() == null ? 'i' : write.after() == null ? 'd' : 'u';
    session.record(store, mark, new SessionHead.Change(opTime, op, write.before(), write.after()));
  }

  /** Notes the commit of a transaction in the same way. */
  void noteCommit(SessionHead session, StatementMark mark, OpTime opTime) {
    session.record(store, mark, SessionHead.Change.commit(opTime));
  }

  /** Records the noted statements of a session up to that entry. */
  void remember(SessionHead session, OpTime last) {
    session.put(store, last);
  }

  /** Removes the records of a session. */
  void forget(SessionHead session, OpTime opTime) {
    session.remove(store, opTime);
  }

  /**
   * Applies the session changes of a log entry; {@link #rememberSession} must follow before the
   * entry becomes visible.
   *
   * @param write the document write of the entry, which has just been applied, or null
   */
  void applyToSession(ParsedLogEntry entry, DocumentWrite write) {
    if (session == null || !entry.isOf(session.session())) {
      rememberSession(entry.opTime());
      try (Snapshot snapshot = store.openUnpublished()) {
        session = SessionHead.read(snapshot, entry.session());
      }
    }
    SessionId id = session.session();
    if (entry.isTransaction()) {
      noteCommit(session, entry.mark(id), entry.opTime());
    } else if (write == null) {
      forget(session, entry.opTime());
    } else {
      note(session, entry.mark(id), write, entry.opTime());
    }
  }

  /** Records the noted statements of the last session, from entries up to that one. */
  void rememberSession(OpTime last) {
    if (session != null) {
      remember(session, last);
      session = null;
    }
  }

  /** Changes the row of the link that made an entry; the mark is null for other entries. */
  void applyToLink(LinkMark mark, OpTime opTime) {
    if (mark != null) {
      LinkRows.apply(store, mark, opTime);
    }
  }

  private void noteMultikey(UUID uuid, long[] bits, OpTime opTime) {
    CollectionEntry now = catalogs.newest().find(uuid);
    int[] lacking = now == null ? new int[0] : now.indexesLacking(bits);
    if (lacking.length > 0) {
      put(CatalogUpdate.multikey(catalogs.newest(), now, bits, opTime.timestamp()), opTime);
    }
    for (int index : lacking) {
      // a document that a scan has passed can now get further keys, and keep the one that it had
      store.noteMove(now.indexes().get(index).table());
    }
  }

  /** Puts the versions of a DDL operation. */
  void apply(String database, UUID uuid, Doc command, OpTime opTime) {
    images.applied(opTime, null, null);
    Catalog before = catalogs.newest();
    CatalogUpdate.Outcome outcome =
        CatalogUpdate.apply(before, database, uuid, command, opTime.timestamp());
    put(undo.isOn() ? keepForUndo(outcome, database, uuid, command, opTime) : outcome, opTime);
    if (command.firstName().equals(UnfinishedBuild.COMMIT)) {
      store.noteIndexBuilt();
    }
    if (command.firstName().equals(RoleChange.COMMAND)) {
      LinkRows.removeReplaced(store, before, catalogs.newest().cluster(), opTime);
    }
    Value replaced = command.get("dropTarget");
    UUID changed = replaced.isMissing() ? uuid : Uuids.of(replaced);
    if (changed != null) {
      CollectionEntry old = before.find(changed);
      CollectionEntry now = catalogs.newest().find(changed);
      if (old != null) {
        LinkRows.removeEnded(store, old, now, opTime);
        if (old.namespace().isAdminSystem() || (now != null && now.namespace().isAdminSystem())) {
          systemWrites.replaced(opTime.timestamp());
        }
      }
      memory.defined(old, now, command, opTime);
    }
  }

  /** The same outcome, but without the end of the records that an undo may need. */
  private CatalogUpdate.Outcome keepForUndo(
      CatalogUpdate.Outcome outcome, String database, UUID uuid, Doc command, OpTime opTime) {
    Catalog before = catalogs.newest();
    if (command.has("drop") && uuid == null) {
      undo.dropped(before.view(new Namespace(database, command.get("drop").string())), opTime);
      return outcome;
    }
    Value replaced = command.get("dropTarget");
    UUID gone = replaced.isMissing() ? uuid : Uuids.of(replaced);
    CollectionEntry old = gone == null ? null : before.find(gone);
    if (old == null
        || outcome.catalog().find(gone) != null
        || !undo.dropped(old, replaced.isMissing() ? null : before.find(uuid), opTime)) {
      return outcome;
    }
    List<Integer> others =
        outcome.dropped().stream().filter(table -> table != old.recordTable()).toList();
    return new CatalogUpdate.Outcome(outcome.catalog(), outcome.rows(), others);
  }

  private void put(CatalogUpdate.Outcome outcome, OpTime opTime) {
    for (CatalogUpdate.Row row : outcome.rows()) {
      store.put(Tables.CATALOG, row.key(), opTime, row.value());
    }
    store.noteDropped(outcome.dropped());
    catalogs.add(opTime.timestamp(), outcome.catalog());
  }

  /** Puts versions of index keys for existing records; they are not in the log. */
  void fill(WritePlan.FillStep fill, OpTime published) {
    if (fill.keys().size() > 0) {
      store.fill(fill.table(), fill.keys(), published);
    }
    long[] bits = new long[fill.index() + 1];
    bits[fill.index()] = fill.multikey();
    noteMultikey(fill.collection().uuid(), bits, published);
  }

  /** Applies one log entry to the state just before it, and publishes it. */
  void applyEntry(ParsedLogEntry entry) {
    DocumentWrite write = null;
    entry.announceTo(undo);
    if (entry.isTransaction()) {
      applyOperations(entry);
    } else if (entry.isCommand()) {
      apply(entry.database(), entry.collection(), entry.command(), entry.opTime());
    } else if (entry.isDocument()) {
      try (ReadView view = catalogs.readView(store.open())) {
        write = new EntryWrites(view).next(entry);
      }
      apply(write, entry.opTime());
    }
    if (entry.concernsSession()) {
      applyToSession(entry, write);
      rememberSession(entry.opTime());
    }
    applyToLink(entry.linkMark(), entry.opTime());
    store.publish(entry.opTime());
  }

  /** Puts the versions of all operations of a transaction. */
  private void applyOperations(ParsedLogEntry entry) {
    List<ParsedLogEntry> operations = entry.operations();
    int next = 0;
    while (next < operations.size()) {
      if (operations.get(next).isCommand()) {
        ParsedLogEntry definition = operations.get(next++);
        definition.announceTo(undo);
        apply(definition.database(), definition.collection(), definition.command(), entry.opTime());
        continue;
      }
      try (ReadView view = new ReadView(store.openUnpublished(), catalogs.newest())) {
        EntryWrites writes = new EntryWrites(view);
        List<DocumentWrite> run = new ArrayList<>();
        int first = next;
        for (; next < operations.size() && !operations.get(next).isCommand(); next++) {
          run.add(writes.next(operations.get(next)));
        }
        for (int i = 0; i < run.size(); i++) {
          operations.get(first + i).announceTo(undo);
          apply(run.get(i), entry.opTime());
        }
      }
    }
  }
}
