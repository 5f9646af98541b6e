// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.CatalogUpdate;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.Signature;
import io.tapdb.engine.link.LinkMark;
import io.tapdb.engine.session.SessionHead;
import io.tapdb.engine.session.StatementMark;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.KeyRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Planned but uncommitted writes: steps in order, each with its log entry, and the timestamp of
 * their snapshot.
 *
 * <p>It is valid only if nothing it relies on has changed since: the records it changes, the unique
 * values it adds (another write may have added one of them), the definitions of the collections it
 * writes to, and, if it contains DDL, the whole catalog.
 */
public final class WritePlan {
  /** One log entry and its effect. */
  sealed interface Step permits DocumentStep, DefinitionStep, NoopStep, FillStep, RemovalStep {
    /** The entry to log, or null if it is not logged. */
    byte[] entry();
  }

  /** A change of one document; the mark is null if the write is not retryable. */
  record DocumentStep(DocumentWrite write, byte[] entry, StatementMark mark) implements Step {}

  /** A DDL operation; the UUID is null if the command has none. */
  record DefinitionStep(String database, UUID uuid, Doc command, byte[] entry, int timestamps)
      implements Step {}

  record NoopStep(byte[] entry) implements Step {}

  /** The removal of a session's records. */
  record RemovalStep(SessionHead session, byte[] entry) implements Step {}

  /**
   * Keys of existing records for an index that is being built; each member fills its own indexes.
   *
   * @param index its number in the collection
   * @param keyBytes the heap that the keys take
   */
  @SuppressWarnings("ArrayRecordComponent")
  record FillStep(
      CollectionEntry collection,
      int index,
      long[] recordIds,
      KeyRun keys,
      long multikey,
      long keyBytes,
      boolean needsNewFormat)
      implements Step {
    @Override
    public byte[] entry() {
      return null;
    }

    int table() {
      return collection.indexes().get(index).table();
    }
  }

  private static final Set<String> DROPS =
      Set.of("drop", "dropDatabase", "dropIndexes", "abortIndexBuild");

  /** The maximum size of the frame that a log adds to an entry. */
  private static final int FRAME_BYTES = 48;

  private static final Doc LINK_MOVED = new DocWriter().put("msg", "position of a link").build();

  private static final int SMALL_BYTES = 64 * 1024;
  private static final int SMALL_STEPS = 8;
  private static final int LARGE_BYTES = 1 << 20;

  private final long timestamp;
  private final long catalogVersion;
  private final List<Step> steps = new ArrayList<>();
  private final List<Integer> emptyTables = new ArrayList<>();
  private final Map<Integer, CollectionTotals> totals = new HashMap<>();
  private SessionHead session;
  private Signature signature;
  private TransactionEntry together;
  private StatementMark commit;
  private LinkMark link;
  private long bytes;

  /** Size in bytes of the documents and index keys read or created. */
  private long handled;

  /** The heap that its keys take; see {@link DocumentWrite#keyBytes}. */
  private long keyBytes;

  private long bytesToStage;
  private boolean hasOtherKeys;
  private boolean definitions;
  private boolean newFormat;
  private boolean needsRecordIds;

  /** The number of records whose keys it fills into an index. */
  private int filled;

  /** A plan based on a snapshot with that timestamp. */
  WritePlan(long timestamp, long catalogVersion) {
    this.timestamp = timestamp;
    this.catalogVersion = catalogVersion;
  }

  void add(Step step) {
    steps.add(step);
    bytes += step.entry() == null ? 0 : step.entry().length + FRAME_BYTES;
    if (step instanceof DefinitionStep definition) {
      definitions = true;
      newFormat |= CatalogUpdate.needsNewFormat(definition.command());
      newFormat |= NewNames.inDefinition(definition.database(), definition.command());
    }
    if (step instanceof DocumentStep document) {
      needsRecordIds |= !RecordIdAssignment.isFinal(document.write());
      handled += document.write().handledBytes();
      keyBytes += document.write().keyBytes();
      bytesToStage += CommitStaging.bytesOf(document.write());
      newFormat |= document.write().needsNewFormat();
    }
    if (step instanceof FillStep fill) {
      filled += fill.recordIds().length;
      keyBytes += fill.keyBytes();
      newFormat |= fill.needsNewFormat();
    }
  }

  /** Logs all steps as one entry, which commits a transaction. */
  void logTogether(StatementMark mark) {
    commit = mark;
    logAs(TransactionEntry.of(mark, steps.stream().map(Step::entry).toList()));
  }

  private void logAs(TransactionEntry entry) {
    together = entry;
    bytes = (long) entry.bytes().length + FRAME_BYTES;
    if (!needsRecordIds) {
      stampRecordIds();
    }
  }

  /** Whether the lane has to assign or check record ids. */
  boolean needsRecordIds() {
    return needsRecordIds;
  }

  /** Writes the final record ids into the entry for all steps. */
  void stampRecordIds() {
    for (int operation = 0; operation < steps.size(); operation++) {
      if (steps.get(operation) instanceof DocumentStep document) {
        together.recordId(operation, document.write().recordId());
      }
    }
  }

  /** Puts the mark of a link into the one entry for all steps, or into that of the only step. */
  void logWith(LinkMark mark) {
    link = mark;
    if (steps.isEmpty()) {
      add(new NoopStep(LogEntryEncoder.noop(LINK_MOVED)));
    }
    if (steps.size() > 1) {
      logAs(TransactionEntry.of(mark, steps.stream().map(Step::entry).toList()));
      return;
    }
    Step last = steps.removeLast();
    byte[] entry = LogEntryEncoder.marked(last.entry(), mark);
    bytes += entry.length - last.entry().length;
    steps.add(
        switch (last) {
          case DocumentStep step -> new DocumentStep(step.write(), entry, null);
          case DefinitionStep step ->
              new DefinitionStep(
                  step.database(), step.uuid(), step.command(), entry, step.timestamps());
          case NoopStep step -> new NoopStep(entry);
          default -> throw new IllegalStateException("not a step of a link: " + last);
        });
  }

  /** The mark of the link that makes the plan, or null. */
  LinkMark link() {
    return link;
  }

  /** The entry for all steps, or null if each has one of its own. */
  TransactionEntry together() {
    return together;
  }

  /** The transaction that the plan commits, or null. */
  StatementMark commit() {
    return commit;
  }

  /** Notes that a write of a transaction has got other keys than its statement has planned. */
  void noteOtherKeys() {
    hasOtherKeys = true;
  }

  /**
   * Whether it commits a transaction whose {@link WriteIntents} cover all its records and unique
   * values. No other write can have changed or claimed one of them then.
   */
  boolean isCoveredByIntents() {
    return commit != null && !hasOtherKeys;
  }

  /** See {@link CommitStaging#bytesOf}. */
  long bytesToStage() {
    return bytesToStage;
  }

  void relyOnEmpty(int recordTable) {
    emptyTables.add(recordTable);
  }

  /** Record tables that must be empty when the plan is committed. */
  List<Integer> emptyTables() {
    return emptyTables;
  }

  void relyOnTotals(int recordTable, CollectionTotals counts) {
    totals.put(recordTable, counts);
  }

  /** Counts that must be unchanged when the plan is committed, by record table. */
  Map<Integer, CollectionTotals> totals() {
    return totals;
  }

  void relyOnSession(SessionHead head) {
    session = head;
  }

  /** The session of the write, which must be unchanged when the plan is committed, or null. */
  SessionHead session() {
    return session;
  }

  List<Step> steps() {
    return steps;
  }

  boolean isEmpty() {
    return steps.isEmpty();
  }

  long timestamp() {
    return timestamp;
  }

  long catalogVersion() {
    return catalogVersion;
  }

  void noteNewFormat() {
    newFormat = true;
  }

  /** Whether it has to pass the {@link FormatGate}. */
  boolean needsNewFormat() {
    return newFormat;
  }

  boolean changesDefinitions() {
    return definitions;
  }

  /** Whether it only deletes documents, collections or indexes. */
  boolean onlyRemoves() {
    for (Step step : steps) {
      boolean removes =
          switch (step) {
            case DocumentStep document -> document.write().after() == null;
            case DefinitionStep definition -> DROPS.contains(definition.command().firstName());
            case NoopStep noop -> true;
            case RemovalStep removal -> true;
            case FillStep fill -> false;
          };
      if (!removes) {
        return false;
      }
    }
    return true;
  }

  /** Size in bytes of all log entries including their frames. */
  long bytes() {
    return bytes;
  }

  /** Size in bytes of the documents and index keys that it holds. */
  long handledBytes() {
    return handled;
  }

  long keyBytes() {
    return keyBytes;
  }

  /** The size by which it is a long write. A single document counts by what it logs and puts. */
  long admissionBytes() {
    return steps.size() == 1 && steps.getFirst() instanceof DocumentStep only
        ? Math.max(bytes, only.write().recordBytes() + keyBytes)
        : handled + keyBytes;
  }

  /** Whether it adds so much to the memtable that it gives way to others when room is short. */
  boolean isLarge() {
    return handled + keyBytes >= LARGE_BYTES;
  }

  /** Whether planning is so cheap that the lane may repeat it. */
  boolean isSmall() {
    return steps.size() + filled <= SMALL_STEPS
        && bytes <= SMALL_BYTES
        && handled + keyBytes <= SMALL_BYTES;
  }

  /** What its first entry is signed with; null for nothing. */
  Signature signature() {
    return signature;
  }

  void signature(Signature signed) {
    signature = signed;
  }
}
