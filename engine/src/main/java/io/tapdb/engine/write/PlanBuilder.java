// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.validation.Validator;
import io.tapdb.engine.admission.AdmissionPolicy;
import io.tapdb.engine.admission.Demand;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CatalogUpdate;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Signature;
import io.tapdb.engine.catalog.WriteMemory;
import io.tapdb.engine.link.LinkMark;
import io.tapdb.engine.session.SessionHead;
import io.tapdb.engine.session.StatementMark;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.undo.log.UndoSettings;
import java.util.List;
import java.util.UUID;

/**
 * Builds a plan on one snapshot step by step; each step sees those before it.
 *
 * <p>It creates the log entries and checks unique indexes in the same way for every kind of write.
 */
public final class PlanBuilder {
  /** In what a DDL operation is about: how many timestamps its entry takes, if more than one. */
  public static final String TIMESTAMPS = "timestamps";

  /** Record ids from here on stand for new documents of one plan; the commit replaces them. */
  public static final long FIRST_PROVISIONAL_ID = Transaction.FIRST_PROVISIONAL_ID;

  private static final long CHUNK_BYTES = 4 << 20;
  private static final long CHUNK_HANDLED_BYTES = 16 << 20;

  /** Some 20,000 keys, which the lane commits in some tens of milliseconds. */
  private static final long CHUNK_KEY_BYTES = 4 << 20;

  private static final long OVERFULL_KEY_BYTES = 4 * CHUNK_KEY_BYTES;

  private final ReadView view;
  private final Author author;
  private final WritePlan plan;
  private final UniqueCheck unique;
  private final MemoryRules memory;
  private final Demand demand = Preemption.demand();
  private final WriteMemory charged;
  private Catalog catalog;

  /** The mark for the next document entry, or null. */
  private StatementMark next;

  private Signature signature;

  /** Definitions compared last: writes of a transaction mostly belong to few collections. */
  private CollectionEntry lastPlanned;

  private CollectionEntry lastPresent;
  private boolean lastSame;
  private boolean lastBuildsUnique;

  /** A plan of a user's write. */
  public PlanBuilder(ReadView view) {
    this(view, Author.USER);
  }

  public PlanBuilder(ReadView view, Author author) {
    this.view = view;
    this.author = author;
    this.signature = view.signature();
    this.charged = view.writeMemory();
    this.catalog = view.catalog();
    this.plan = new WritePlan(view.timestamp(), view.catalog().version());
    plan.signature(signature);
    this.unique = new UniqueCheck(view.snapshot(), charged.work());
    this.memory = new MemoryRules(view);
  }

  /** The catalog after the steps so far. */
  public Catalog catalog() {
    return catalog;
  }

  /** Size in bytes of the log entries so far. */
  public long bytes() {
    return plan.bytes();
  }

  /**
   * Whether a write of many documents should leave the others to its next plan. Small changes of
   * large documents log little, but hold much.
   */
  public boolean isFull() {
    return plan.bytes() >= CHUNK_BYTES
        || plan.handledBytes() >= CHUNK_HANDLED_BYTES
        || plan.keyBytes() >= CHUNK_KEY_BYTES;
  }

  /** Like {@link #isFull}, for a bulk write, whose parts are smaller while short writes arrive. */
  public boolean endsPart() {
    return isFull()
        || AdmissionPolicy.endsPart(demand, plan.bytes(), plan.handledBytes(), plan.keyBytes());
  }

  /** Whether even changes that had better be committed with the others must be left for later. */
  public boolean isOverfull() {
    return plan.keyBytes() >= OVERFULL_KEY_BYTES;
  }

  /**
   * Adds a DDL operation.
   *
   * @param uuid the collection's UUID, or null if the command has none
   * @param command as it will be logged
   */
  public void define(String database, UUID uuid, Doc command) {
    define(database, uuid, command, Doc.EMPTY);
  }

  /**
   * Adds a DDL operation whose command does not say everything that readers of the log need.
   *
   * @param about what the command only names or replaces, such as specifications of indexes
   */
  public void define(String database, UUID uuid, Doc command, Doc about) {
    AuthorRules.checkDefinition(author, view.writeBlock(), catalog, database, command);
    memory.checkDefinition(uuid, command);
    Catalog changed =
        CatalogUpdate.apply(catalog, database, uuid, command, view.timestamp()).catalog();
    changed.requireRoom(view.catalog(), catalog, database, command);
    byte[] entry =
        LogEntryEncoder.command(
            database, CollectionEntry.valueOf(uuid), command, about, sign(true));
    int timestamps = about.has(TIMESTAMPS) ? about.get(TIMESTAMPS).int32() : 1;
    plan.add(new WritePlan.DefinitionStep(database, uuid, command, entry, timestamps));
    catalog = changed;
  }

  /** Throws if the author of the plan may not replace documents of the collection. */
  public void checkWritable(CollectionEntry collection) {
    AuthorRules.checkDocument(author, view.writeBlock(), catalog, collection, Doc.EMPTY, Doc.EMPTY);
  }

  /** Makes the plan pass the {@link FormatGate}, for something that its steps do not show. */
  public void noteNewFormat() {
    plan.noteNewFormat();
  }

  /** Makes the plan valid only while the collection is empty. */
  public void relyOnEmpty(CollectionEntry collection) {
    plan.relyOnEmpty(collection.recordTable());
  }

  /** Makes the plan valid only while the collection has exactly these counts. */
  public void relyOnTotals(CollectionEntry collection, CollectionTotals totals) {
    plan.relyOnTotals(collection.recordTable(), totals);
  }

  /** Makes the plan valid only while the session has no further writes. */
  public void relyOn(SessionHead session) {
    plan.relyOnSession(session);
  }

  /** Sets the session statement of the next document change that succeeds. */
  public void mark(StatementMark mark) {
    next = mark;
  }

  /**
   * The signature of the next entry; only the first change of a document has the note.
   *
   * @param defines whether it is a definition, which members may pass over
   */
  private Signature sign(boolean defines) {
    Signature own = signature;
    if (own != null && !defines) {
      signature = own.withoutNote();
    }
    return own;
  }

  private StatementMark takeMark() {
    StatementMark mark = next;
    next = null;
    return mark;
  }

  /**
   * Adds a document, which must have an {@code _id}.
   *
   * @throws io.tapdb.document.TapdbException for a duplicate key; the plan is unchanged then
   */
  public void insert(CollectionEntry collection, Doc document) {
    insert(collection, 0, document, 0);
  }

  /**
   * The same for a copy.
   *
   * @param recordId must be free, provisional, or 0 for the next one
   * @param insertTime its {@link io.tapdb.engine.store.InsertTime}; 0 for that of an ordinary
   *     insert
   */
  public void insert(CollectionEntry collection, long recordId, Doc document, long insertTime) {
    AuthorRules.checkDocument(author, view.writeBlock(), catalog, collection, null, document);

    memory.checkDocument(collection, null, document);
    DocumentWrite write = derive(collection, recordId, null, document).withInsertTime(insertTime);
    unique.admit(write);
    StatementMark mark = takeMark();
    byte[] entry =
        LogEntryEncoder.insert(
            collection.namespace(),
            collection.uuidValue(),
            document,
            mark,
            sign(false),
            insertTime);
    add(write, entry, mark);
  }

  /**
   * Replaces a document by a new version.
   *
   * @param diff what the log records of the change, or null to record the new document
   * @throws io.tapdb.document.TapdbException for a duplicate key; the plan is unchanged then
   */
  public void update(CollectionEntry collection, long recordId, Doc before, Doc after, Doc diff) {
    AuthorRules.checkDocument(author, view.writeBlock(), catalog, collection, before, after);
    memory.checkDocument(collection, before, after);
    DocumentWrite write = derive(collection, recordId, before, after);
    unique.admit(write);
    Doc change =
        diff == null
            ? after
            : new DocWriter(diff.length() + 32).put("$v", 2).put("diff", diff).build();
    StatementMark mark = takeMark();
    byte[] entry =
        LogEntryEncoder.update(
            collection.namespace(),
            collection.uuidValue(),
            after.get("_id"),
            change,
            mark,
            sign(false));
    add(write, entry, mark);
  }

  /** Deletes a document. */
  public void delete(CollectionEntry collection, long recordId, Doc before) {
    delete(author, collection, recordId, before, author == Author.RETENTION);
  }

  /** Deletes a document because of a limit of size or age, in a plan of any author. */
  public void expire(CollectionEntry collection, long recordId, Doc before) {
    delete(author == Author.LINK ? author : Author.RETENTION, collection, recordId, before, true);
  }

  private void delete(
      Author by, CollectionEntry collection, long recordId, Doc before, boolean expired) {
    AuthorRules.checkDocument(by, view.writeBlock(), catalog, collection, before, null);
    memory.checkDocument(collection, before, null);
    DocumentWrite write = derive(collection, recordId, before, null);
    write.expired(expired);
    unique.admit(write);
    StatementMark mark = takeMark();
    byte[] entry =
        LogEntryEncoder.delete(
            collection.namespace(),
            collection.uuidValue(),
            before.get("_id"),
            mark,
            sign(false),
            expired);
    add(write, entry, mark);
  }

  /** Charges a change with its log entry, and computes its keys. */
  private DocumentWrite derive(CollectionEntry collection, long recordId, Doc before, Doc after) {
    requireTimeForKeys(collection, before, after);
    requireRoomForKeys();
    long bytes = (before == null ? 0 : before.length()) + (after == null ? 0 : 2L * after.length());
    // gives back what a refused document has left
    charged.keep(0);
    charged.take(DocumentWrite.WRITE_BYTES + bytes);
    charged.work().pass(bytes);
    DocumentWrite write = DocumentWrite.planned(collection, recordId, before, after, charged);
    memory.checkKey(collection, write.longestNewKey());
    return write;
  }

  private void add(DocumentWrite write, byte[] entry, StatementMark mark) {
    charged.keep(write.heapBytes() + entry.length);
    plan.add(new WritePlan.DocumentStep(write, entry, mark));
  }

  /** Only what cannot be cut comes this far, such as a transaction that a link brings. */
  private void requireRoomForKeys() {
    if (isOverfull() && plan.keyBytes() > charged.maxKeyBytes()) {
      throw Refusals.tooManyKeys("documents that are written together", charged.maxKeyBytes());
    }
  }

  /** Sends a write from an event loop to a worker if it changes keys that take long to compute. */
  private void requireTimeForKeys(CollectionEntry collection, Doc before, Doc after) {
    for (int i = 1; view.snapshot().isMemoryOnly() && i < collection.indexes().size(); i++) {
      IndexEntry index = collection.indexes().get(i);
      if (index.definition().kind().hasCostlyKeys()
          && (before == null || after == null || !index.hasSameKeys(before, after))) {
        throw WouldBlock.INSTANCE;
      }
    }
  }

  /**
   * Adds a write of a transaction that was planned earlier, when its collection may have had other
   * indexes; its keys are then computed again.
   *
   * @throws TapdbException if the collection was dropped, renamed or capped, or for a duplicate key
   */
  void repeat(WritePlan.DocumentStep step) {
    charged.work().step();
    DocumentWrite write = step.write();
    CollectionEntry planned = write.collection();
    CollectionEntry present = catalog.find(planned.uuid());
    if (present == null || !present.namespace().equals(planned.namespace())) {
      throw changedCollection(planned.namespace().toString());
    }
    AuthorRules.checkDocument(
        author, view.writeBlock(), catalog, present, write.before(), write.after());
    if (!isSame(planned, present)) {
      if (present.isCapped()) {
        throw CommitTransaction.conflict(present.namespace() + " has become capped");
      }
      if (write.after() != null && !Validator.isSame(planned.options(), present.options())) {
        throw CommitTransaction.conflict("the validator of " + present.namespace() + " changed");
      }
      requireRoomForKeys();
      write = write.derivedFor(present, charged);
      plan.noteOtherKeys();
      charged.keep(write.heapBytes());
      unique.admit(write);
    } else if (lastBuildsUnique) {
      // filled keys get no new timestamp, so the statement may have missed one
      unique.admit(write);
    }
    plan.add(new WritePlan.DocumentStep(write, step.entry(), null));
  }

  private boolean isSame(CollectionEntry planned, CollectionEntry present) {
    if (planned != lastPlanned || present != lastPresent) {
      lastPlanned = planned;
      lastPresent = present;
      lastBuildsUnique = false;
      for (IndexEntry index : present.indexes()) {
        lastBuildsUnique |= index.building() && index.unique();
      }
      lastSame =
          planned.version() == present.version() && planned.tables().equals(present.tables());
    }
    return lastSame;
  }

  static TapdbException changedCollection(String namespace) {
    return new TapdbException(
        ErrorCode.SNAPSHOT_UNAVAILABLE,
        "the transaction was not committed, because the collection "
            + namespace
            + " was dropped or renamed meanwhile; run it again");
  }

  /** Logs everything so far as one entry, which commits a transaction. */
  public void logTogether(StatementMark mark) {
    charged.work().pass(plan.bytes());
    charged.keep(plan.bytes());
    plan.logTogether(mark);
  }

  /**
   * Ends the plan of a link: logs all steps as one entry with that mark. The plan is valid only
   * while the link's row and the catalog are unchanged.
   */
  public void advance(LinkMark mark) {
    if (!plan.isEmpty() || !mark.changesNothing()) {
      plan.logWith(mark);
    }
  }

  /** Logs a no-op message. */
  public void noop(Doc message) {
    plan.add(new WritePlan.NoopStep(LogEntryEncoder.noop(message)));
  }

  /** Plans the entry that gives all members those settings. */
  public void configureUndo(UndoSettings settings) {
    plan.add(new WritePlan.NoopStep(LogEntryEncoder.undoSettings(settings.encode())));
  }

  /** Removes the records of a session. */
  public void forget(SessionHead session) {
    plan.add(new WritePlan.RemovalStep(session, LogEntryEncoder.removal(session.session())));
  }

  /**
   * Begins to collect keys for an index that is being built.
   *
   * @param index its number in the collection
   */
  public IndexFill beginFill(CollectionEntry collection, int index) {
    return new IndexFill(collection, index);
  }

  /**
   * Collects the keys of a record for indexes of its collection that are being built.
   *
   * @param mayFail whether the build may still fail because the keys are too large
   * @return the heap that the keys take
   */
  public long collect(List<IndexFill> fills, long recordId, Doc document, boolean mayFail) {
    if (fills.isEmpty()) {
      return 0;
    }
    CollectionEntry collection = fills.getFirst().collection();
    if (mayFail) {
      memory.checkFill(collection);
    }
    DocumentKeys keys = new DocumentKeys(document, charged, mayFail);
    long bytes = 0;
    for (IndexFill fill : fills) {
      bytes += fill.add(recordId, keys);
    }
    if (mayFail) {
      memory.checkKey(collection, keys.longest());
    }
    keys.checkWithOtherIndexes(collection);
    charged.keep(bytes);
    return bytes;
  }

  /** Adds the keys that have been collected. */
  public void fill(IndexFill collected) {
    plan.add(collected.step());
  }

  public WritePlan build() {
    return plan;
  }

  /** A plan that writes nothing. */
  public static WritePlan nothing(ReadView view) {
    return new WritePlan(view.timestamp(), view.catalog().version());
  }
}
