// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.catalog.CatalogUpdate;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.store.HistoryHold;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.TransactionWriteSet;
import io.tapdb.engine.store.VersionStore;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * An open transaction: which state it reads, what it has written, and what its commit will log.
 *
 * <p>Used by one request at a time; its end can come from any thread. Between requests it holds no
 * snapshot, only the timestamp at which the store stays readable.
 */
public final class Transaction {
  /**
   * Record ids from here on are not final: the commit replaces them. They are larger than all
   * others, so new documents come last in natural order.
   */
  static final long FIRST_PROVISIONAL_ID = 1L << 62;

  /** Numbers of tables from here on are not final either. */
  private static final int FIRST_TABLE = 1 << 28;

  /**
   * What a client asks for when it begins a transaction.
   *
   * @param timestamp the state to read, or 0 for the newest
   * @param lifetimeMillis how long it may stay open when others wait for it
   * @param timeout schedules its argument for when the first statement should stop waiting for
   *     another transaction
   * @param onEnd called once, on any thread; must not block
   */
  public record Start(
      SessionId session,
      long number,
      long timestamp,
      long lifetimeMillis,
      Consumer<Runnable> timeout,
      Consumer<TransactionEnd> onEnd) {}

  private enum State {
    OPEN,
    COMMITTING,
    ENDED
  }

  private final VersionStore store;
  private final CatalogHistory catalogs;
  private final Start start;
  private final WriteGate gate;
  private final long endMillis;
  private final Reservation memory;
  private final AtomicReference<State> state = new AtomicReference<>(State.OPEN);
  private final List<WritePlan.Step> steps = new ArrayList<>();
  private final TransactionWriteSet writeSet = new TransactionWriteSet();
  private HistoryHold hold;
  private volatile long undoStatement;
  private Catalog catalog;
  private long nextRecordId = FIRST_PROVISIONAL_ID;
  private volatile long bytes;
  private volatile long heapBytes;
  private volatile int operations;

  /** Whether a client has seen something of the state it reads, which must then stay the same. */
  private boolean snapshotPinned;

  Transaction(
      VersionStore store,
      CatalogHistory catalogs,
      WriteGate gate,
      Start start,
      long nowMillis,
      Reservation memory) {
    this.memory = memory;
    this.store = store;
    this.catalogs = catalogs;
    this.gate = gate;
    this.start = start;
    this.endMillis = nowMillis + start.lifetimeMillis();
    this.snapshotPinned = start.timestamp() != 0;
    this.hold = snapshotPinned ? store.past().holdAt(start.timestamp()) : store.past().hold();
    if (hold == null) {
      throw tooOld();
    }
    try {
      readCatalog();
    } catch (RuntimeException failed) {
      hold.close();
      throw failed;
    }
  }

  private void readCatalog() {
    try (ReadView view = catalogs.readView(open())) {
      catalog = view.catalog().numberedFrom(FIRST_TABLE);
    }
  }

  private Snapshot open() {
    Snapshot found = store.past().openAt(hold.timestamp());
    if (found == null) {
      throw tooOld();
    }
    return found;
  }

  private static TapdbException tooOld() {
    return new TapdbException(
        ErrorCode.SNAPSHOT_TOO_OLD,
        "the state that the transaction reads is no longer available; run the transaction again");
  }

  public SessionId session() {
    return start.session();
  }

  /** Its number in the session. */
  public long number() {
    return start.number();
  }

  /** The timestamp of the state that it reads. */
  public synchronized long timestamp() {
    return hold.timestamp();
  }

  /** The size of what it has written, in bytes of the log. */
  public long bytes() {
    return bytes;
  }

  /** The memory that it is charged. */
  public long heldBytes() {
    return memory.bytes();
  }

  /** The number of operations that its commit will log. */
  public int operations() {
    return operations;
  }

  /** The time after which it is ended when others need what it has changed. */
  public long endMillis() {
    return endMillis;
  }

  WriteGate gate() {
    return gate;
  }

  Start start() {
    return start;
  }

  /** What it reads, including its own writes; to be closed. */
  public ReadView readView() {
    checkOpen();
    snapshotPinned = true;
    return view();
  }

  /** A view for planning a write. It does not pin the snapshot, since no client sees it yet. */
  ReadView view() {
    return new ReadView(open().under(writeSet), catalog);
  }

  /** Whether it may still read another state, because nothing has been read or written. */
  boolean mayRefreshSnapshot() {
    return !snapshotPinned;
  }

  /** Lets no other state be read from now on. */
  void pinSnapshot() {
    snapshotPinned = true;
  }

  /** Reads the newest state from now on; only if {@link #mayRefreshSnapshot}. */
  void refreshSnapshot() {
    HistoryHold before;
    synchronized (this) {
      // nobody would close the hold of a transaction that has ended
      checkOpen();
      before = hold;
      hold = store.past().hold();
    }
    before.close();
    readCatalog();
  }

  /** Whether a record is one that it has written itself. */
  boolean hasWritten(int recordTable, long recordId) {
    return writeSet.hasRecord(recordTable, recordId);
  }

  /** Whether it has written documents of a collection that it has not created itself. */
  boolean hasWrittenToExisting(UUID collection) {
    CollectionEntry found = catalog.find(collection);
    return found != null
        && !isProvisionalTable(found.recordTable())
        && writeSet.tables().contains(found.recordTable());
  }

  /** The heap size of its writes. */
  long heapBytes() {
    return heapBytes;
  }

  /** Sets what is charged for the present statement; false if there is no room for it. */
  boolean reserve(long statementBytes) {
    long more = heapBytes + statementBytes - memory.bytes();
    memory.shrink(Math.max(0, -more));
    return memory.tryGrow(Math.max(0, more));
  }

  /** Releases what {@link #reserve} has charged for a statement that adds no writes. */
  void releaseStatementMemory() {
    reserve(0);
  }

  /** The heap that the writes of a statement will use: every version stays until the end. */
  long heapBytesOf(WritePlan plan) {
    long size = plan.bytes();
    for (WritePlan.Step step : plan.steps()) {
      if (step instanceof WritePlan.DocumentStep document) {
        DocumentWrite write = document.write();
        boolean onlyAfter =
            write.before() == null
                || hasWritten(write.collection().recordTable(), write.recordId());
        size += onlyAfter ? write.bytes() : write.handledBytes();
        size += (1L + write.keys().size()) * TransactionWriteSet.ENTRY_BYTES + write.patchBytes();
      }
    }
    return size;
  }

  /** Adds the writes of a statement. */
  void add(WritePlan plan) {
    snapshotPinned = true;
    long heap = heapBytes + heapBytesOf(plan);
    long size = bytes;
    for (WritePlan.Step step : plan.steps()) {
      switch (step) {
        case WritePlan.DocumentStep document -> add(document.write());
        case WritePlan.DefinitionStep definition ->
            catalog =
                CatalogUpdate.apply(
                        catalog,
                        definition.database(),
                        definition.uuid(),
                        definition.command(),
                        hold.timestamp())
                    .catalog();
        default -> throw new IllegalStateException("not part of a transaction: " + step);
      }
      steps.add(step);
      size += step.entry().length;
    }
    bytes = size;
    heapBytes = heap;
    operations = steps.size();
  }

  private void add(DocumentWrite write) {
    if (write.recordId() == 0) {
      write.assign(nextRecordId++);
    }
    write.detach();
    writeSet.put(
        write.collection().recordTable(),
        Tables.recordKey(write.recordId()),
        write.after() == null ? null : write.after().toByteArray());
    for (KeyChange key : write.keys()) {
      writeSet.put(key.table(), key.key(), key.value());
    }
    long[] bits = write.newMultikey();
    CollectionEntry now = bits == null ? null : catalog.find(write.collection().uuid());
    if (now != null && now.indexesLacking(bits).length > 0) {
      catalog = CatalogUpdate.multikey(catalog, now, bits, 0).catalog();
    }
  }

  /** What it has written, in order. */
  List<WritePlan.Step> steps() {
    return steps;
  }

  public boolean isOpen() {
    return state.get() == State.OPEN;
  }

  /** Whether nobody else may write what it has written: until it has ended. */
  boolean isHolding() {
    return state.get() != State.ENDED;
  }

  /** Whether a table belongs to a collection or an index that an open transaction has created. */
  static boolean isProvisionalTable(int table) {
    return table >= Tables.id(FIRST_TABLE, 0);
  }

  /**
   * Fails unless it is open.
   *
   * @throws TapdbException {@link ErrorCode#NO_SUCH_TRANSACTION}
   */
  public void checkOpen() {
    if (!isOpen()) {
      throw ended();
    }
  }

  TapdbException ended() {
    return new TapdbException(
        ErrorCode.NO_SUCH_TRANSACTION, "Transaction " + number() + " has been aborted.");
  }

  /** Begins its commit; false if it has ended. */
  boolean beginCommit() {
    return state.compareAndSet(State.OPEN, State.COMMITTING);
  }

  /** Reverts {@link #beginCommit}, because the commit has to be made on another thread. */
  void postponeCommit() {
    state.set(State.OPEN);
  }

  /** Ends it; false if it had ended already, or if only its commit may end it now. */
  boolean end(TransactionEnd how, boolean byCommit) {
    if (!state.compareAndSet(byCommit ? State.COMMITTING : State.OPEN, State.ENDED)) {
      return false;
    }
    synchronized (this) {
      hold.close();
    }
    memory.close();
    start.onEnd().accept(how);
    return true;
  }

  /** The number that its writes bear for an undo; its statements run one at a time. */
  long undoStatement(LongSupplier next) {
    if (undoStatement == 0) {
      undoStatement = next.getAsLong();
    }
    return undoStatement;
  }
}
