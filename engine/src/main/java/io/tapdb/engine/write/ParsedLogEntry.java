// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.Uuids;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.engine.catalog.IdleOptions;
import io.tapdb.engine.catalog.Signature;
import io.tapdb.engine.link.LinkMark;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.session.StatementMark;
import io.tapdb.engine.store.InsertTime;
import io.tapdb.engine.undo.log.UndoLog;
import io.tapdb.engine.undo.log.UndoSettings;
import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** One log entry, parsed as far as necessary to apply it. */
public final class ParsedLogEntry {
  /** The field that marks a delete by retention. */
  public static final String EXPIRED = "expired";

  private final OpTime opTime;
  private final Doc entry;
  private char op;
  private UUID collection;
  private long recordId;
  private long insertTime;
  private Doc lsid;
  private long txnNumber;
  private int statement;
  private StatementMark.Image image = StatementMark.Image.NONE;
  private Doc object;
  private boolean linked;
  private boolean expired;
  private long wall;
  private Signature signature;
  private boolean isPart;
  private List<ParsedLogEntry> operations;

  public ParsedLogEntry(OpTime opTime, byte[] bytes) {
    this(opTime, new Doc(bytes));
  }

  public ParsedLogEntry(OpTime opTime, Doc entry) {
    this.opTime = opTime;
    this.entry = entry;
    long by = 0;
    long signedStatement = 0;
    Doc note = null;
    FieldCursor field = entry.fields();
    while (field.next()) {
      // in one pass, so that the lane, which applies entries one at a time, parses none
      if (field.nameIs("rid")) {
        recordId = field.value().int64();
      } else if (field.nameIs(LogEntryEncoder.BORN)) {
        insertTime = field.value().int64();
      } else if (field.nameIs("lsid")) {
        lsid = field.value().doc();
      } else if (field.nameIs("txnNumber")) {
        txnNumber = field.value().int64();
      } else if (field.nameIs("stmtId")) {
        statement = field.value().int32();
      } else if (field.nameIs("needsRetryImage")) {
        image = StatementMark.Image.named(field.value().string());
      } else if (field.nameIs("op")) {
        op = field.value().string().charAt(0);
      } else if (field.nameIs("ui")) {
        collection = field.type() == BsonTypes.BINARY ? Uuids.of(field.value()) : null;
      } else if (field.nameIs("o")) {
        object = field.value().doc();
      } else if (field.nameIs(LinkMark.FIELD)) {
        linked = true;
      } else if (field.nameIs(EXPIRED)) {
        expired = true;
      } else if (field.nameIs("wall")) {
        wall = field.value().int64();
      } else if (field.nameIs(Signature.BY)) {
        by = field.value().int64();
      } else if (field.nameIs(Signature.STATEMENT)) {
        signedStatement = field.value().int64();
      } else if (field.nameIs(Signature.NOTE)) {
        note = field.value().doc();
      }
    }
    signature = by == 0 ? null : new Signature(by, signedStatement, note);
  }

  private ParsedLogEntry operation(Doc operation) {
    ParsedLogEntry part = new ParsedLogEntry(opTime, operation);
    part.wall = wall;
    part.isPart = true;
    return part;
  }

  /** Tells the log where the changes of this entry come from, and gives it any new settings. */
  void announceTo(UndoLog undo) {
    undo.next(wall, signature, linked || isPart);
    if (is(LogEntryEncoder.NOOP) && entry.has(UndoSettings.FIELD)) {
      undo.configure(entry.get(UndoSettings.FIELD).doc(), opTime);
    }
  }

  Signature signature() {
    return signature;
  }

  public OpTime opTime() {
    return opTime;
  }

  /** The {@link InsertTime} of the document of an insert. */
  public long insertTime() {
    return InsertTime.dated(insertTime, opTime.timestamp() >>> Integer.SIZE);
  }

  /** The entry as it was logged. */
  public Doc entry() {
    return entry;
  }

  /** The operation type in the entry: i, u, d, c or n. */
  public char kind() {
    return op;
  }

  private boolean is(String kind) {
    return op == kind.charAt(0);
  }

  /** Whether it changes one document. */
  boolean isDocument() {
    return !is(LogEntryEncoder.COMMAND) && !is(LogEntryEncoder.NOOP) && !isSessionRemoval();
  }

  /** Whether it is a DDL operation. */
  boolean isCommand() {
    return is(LogEntryEncoder.COMMAND) && !isTransaction();
  }

  /** Whether it contains the operations of a committed transaction, or of a link's task. */
  public boolean isTransaction() {
    return is(LogEntryEncoder.COMMAND)
        && (lsid != null || linked)
        && TransactionEntry.OPERATIONS.equals(object().firstName());
  }

  /**
   * The operations of a transaction, in order, each as an entry with the optime of this one; only
   * this entry itself for any other.
   */
  public List<ParsedLogEntry> operations() {
    if (operations == null) {
      operations =
          isTransaction()
              ? TransactionEntry.operations(entry).stream().map(this::operation).toList()
              : List.of(this);
    }
    return operations;
  }

  /** The same without a list, which can be as large as the entry. */
  public Iterable<ParsedLogEntry> eachOperation() {
    if (!isTransaction()) {
      return List.of(this);
    }
    return () -> {
      FieldCursor field = object.get(TransactionEntry.OPERATIONS).doc().fields();
      return Stream.iterate(field.next(), more -> more, more -> field.next())
          .map(more -> operation(field.value().doc()))
          .iterator();
    };
  }

  /**
   * Whether it becomes visible by itself, because it contains DDL operations, or writes record 0,
   * on which entries about other records depend ({@link EntryWrites}).
   */
  boolean standsAlone() {
    return isCommand()
        || (isTransaction()
            && operations().stream()
                .anyMatch(each -> each.isCommand() || (each.recordId == 0 && each.isDocument())));
  }

  boolean isInsert() {
    return is(LogEntryEncoder.INSERT);
  }

  boolean isDelete() {
    return is(LogEntryEncoder.DELETE);
  }

  /** Whether it is a delete by retention. */
  public boolean isExpiry() {
    return expired;
  }

  /** The mark of the link that made it, or null. */
  public LinkMark linkMark() {
    return linked ? LinkMark.decode(entry.get(LinkMark.FIELD).doc()) : null;
  }

  /** Whether it removes the records of a session. */
  boolean isSessionRemoval() {
    return isDelete() && collection == null;
  }

  /** Whether it belongs to a retryable write or removes the records of a session. */
  boolean concernsSession() {
    return lsid != null || isSessionRemoval();
  }

  /** The session of the entry. */
  SessionId session() {
    return SessionId.of(lsid != null ? lsid : object.get("_id").doc());
  }

  /** Whether it belongs to that session; cheaper than comparing {@link #session}. */
  boolean isOf(SessionId session) {
    return (lsid != null && lsid.sameBytes(session.lsid())) || session().equals(session);
  }

  /** The mark of the statement that made it. */
  StatementMark mark(SessionId session) {
    return new StatementMark(session, txnNumber, statement, image);
  }

  /** The operation type. */
  char op() {
    return op;
  }

  Doc object() {
    return object;
  }

  /** The command of a DDL operation, as it was planned. */
  Doc command() {
    return IdleOptions.putBack(entry).get("o").doc();
  }

  /** The wall clock time at which it was logged. */
  long wallMillis() {
    return LogEntryEncoder.wallMillis(entry);
  }

  /** The database of a DDL operation. */
  String database() {
    return LogEntryEncoder.database(entry);
  }

  /** The database that it drops, or null. */
  public String droppedDatabase() {
    return isCommand() && "dropDatabase".equals(object().firstName()) ? database() : null;
  }

  /** The collection's UUID, or null if the entry has none. */
  UUID collection() {
    return collection;
  }

  long recordId() {
    return recordId;
  }

  /** Which of that many threads computes the entry: the same one for all entries of a record. */
  int part(int parts) {
    long mixed = (recordId * 31 + collection.getLeastSignificantBits()) * 0x9e3779b97f4a7c15L;
    return (int) ((mixed >>> 33) % parts);
  }

  @Override
  public String toString() {
    return entry.toString();
  }
}
