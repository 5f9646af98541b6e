// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.bson.Doc;
import io.tapdb.invariant.Invariant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A layer in memory: it takes every write of one range of timestamps until it is sealed.
 *
 * <p>Only the commit lane writes; any thread reads. No key is ever removed from it, and a version
 * is replaced only by another one of the same log entry, so a sealed memtable is safe to read
 * without synchronization.
 *
 * <p>Keys, values and the means to find them are in an {@link Arena}, so the collector sees a few
 * objects for each table and none for an entry. The arena is released with the last {@link View}
 * that has this layer, or evicted when the memtable is spilled. Its readers then go on in the
 * {@link SpilledLayer}, even in the middle of a read.
 */
final class Memtable implements Layer {
  private static final Invariant SEALED_IS_IMMUTABLE =
      new Invariant("a sealed memtable is not written");

  /** About what an entry takes besides its key and value: headers, version, tree and hash table. */
  private static final int ENTRY_BYTES = 96;

  /** The size of an empty section. It counts only where there are more than a few. */
  private static final int SECTION_BYTES = 1200;

  private static final int FEW_SECTIONS = 64;

  /**
   * A patched record counts with this fraction of its length, which bounds what a flush has to
   * write.
   */
  private static final int PATCHED_SHARE = 8;

  /** What the merges of an index build's runs take for each key: a few copies of its address. */
  private static final int MERGE_BYTES = 16;

  private final Arena arena;
  private final ReferenceCount references = new ReferenceCount();
  private final LongMap<Section> sections = new LongMap<>();

  /** Sections without a version yet. A table counts as written only from its first one on. */
  private final Map<Integer, TreeSection> onlyStaged = new HashMap<>();

  private final List<Integer> tables = new ArrayList<>();
  private final Set<Integer> counted = new HashSet<>();
  private final long startTimestamp;
  private boolean sealed;
  private volatile long lastTimestamp;
  private volatile boolean irreplaceable;
  private volatile long estimate;
  private volatile boolean hasPatches;

  /** Null until it is spilled. */
  private volatile SpilledLayer spilled;

  /** The blob of the last record, which the two tables of a time series collection share. */
  private int lastRecord;

  /** A memtable on the heap, which need not be released. */
  Memtable(long startTimestamp) {
    this(startTimestamp, new ChunkPool(false));
  }

  Memtable(long startTimestamp, ChunkPool pool) {
    this.arena = new Arena(pool);
    this.startTimestamp = startTimestamp;
    this.lastTimestamp = startTimestamp;
  }

  /** Ends the writes; commit lane only. */
  void seal() {
    sealed = true;
  }

  /**
   * Writes a sealed memtable to disk, and frees its arena whoever reads it.
   *
   * @return lives as long as this memtable, to which the caller has a reference
   */
  SpilledLayer spill(SpillStore scratch) throws IOException {
    // this merges all runs of index builds, so that no reader writes to the arena any more
    SpilledLayer copy = SpilledLayer.of(this, scratch);
    copy.retain();
    spilled = copy;
    arena.evict();
    return copy;
  }

  /** Whether what this thread has read of the arena is valid; if not, it has to read again. */
  boolean wasIntact() {
    return !arena.isEvicted();
  }

  /** Throws what a read of the arena has thrown, unless the eviction explains it. */
  void excuse(RuntimeException failure) {
    if (wasIntact()) {
      throw failure;
    }
  }

  /** The layer to read once the arena is not {@linkplain #wasIntact intact}. */
  SpilledLayer onDisk() {
    return spilled;
  }

  /**
   * Adds a version, or replaces the one that the key has at that timestamp; commit lane only.
   *
   * @param timestamp not before that of any version put so far
   */
  void put(int table, byte[] key, long timestamp, byte[] value) {
    if (Tables.isSeriesOrder(table)
        && value != null
        && lastRecord != Arena.NONE
        && Blobs.compare(arena, lastRecord, value, 0) == 0) {
      add(table, key, timestamp, lastRecord, 0);
    } else {
      add(table, key, timestamp, Blobs.add(arena, value), value == null ? 0 : value.length);
    }
  }

  /** Like {@link #put(int, byte[], long, byte[])}, for a document that may be part of an array. */
  void putRecord(int table, long recordId, long timestamp, Doc record) {
    lastRecord = Blobs.add(arena, record.bytes(), record.offset(), record.length());
    add(table, Tables.recordKey(recordId), timestamp, lastRecord, record.length());
  }

  private void add(int table, byte[] key, long timestamp, int value, int valueBytes) {
    writableSection(table).put(key, timestamp, value);
    added(timestamp, key.length + valueBytes);
  }

  /** Counts a version whose key and value have so many bytes; commit lane only. */
  void added(long timestamp, int bytes) {
    grow((long) ENTRY_BYTES + bytes);
    if (lastTimestamp != timestamp) {
      lastTimestamp = timestamp;
    }
  }

  private void grow(long bytes) {
    long before = estimate;
    estimate = before + bytes;
  }

  /**
   * Adds the version that a {@link RecordPatch} makes of the newest one; commit lane only.
   *
   * @return false if the whole record has to be put instead
   */
  boolean patch(int table, long recordId, long timestamp, byte[] patch) {
    Version newest = peekRecord(table, recordId, timestamp, RecordPatch.MIN_BYTES);
    if (newest != null && !RecordPatch.isPatch(table, newest.value)) {
      return false;
    }
    byte[] sinceBelow =
        newest == null
            ? patch
            : RecordPatch.join(findRecord(table, recordId, timestamp).value, patch);
    if (sinceBelow == null) {
      return false;
    }
    hasPatches = true;
    put(table, Tables.recordKey(recordId), timestamp, sinceBelow);
    if (newest == null) {
      grow(RecordPatch.recordLength(patch) / PATCHED_SHARE);
    }
    return true;
  }

  /** Adds a version of each key of a run, to a table that is read in ranges; commit lane only. */
  void put(int table, KeyRun keys, long timestamp) {
    Section later = new TreeSection(arena, Tables.RANGE);
    sections.put(
        table, new RunSection(later, keys.copyTo(arena), timestamp, writableSection(table)));
    // counted like single versions, which bounds the number of runs that a read has to merge
    grow((long) ENTRY_BYTES * keys.size() + keys.bytes());
    lastTimestamp = timestamp;
  }

  /** Adds keys of an index that is being built; commit lane only. */
  void fill(int table, KeyRun keys, long timestamp) {
    writableSection(table).fill(keys.copyTo(arena), timestamp);
    grow(ENTRY_BYTES + keys.bytes() + (long) MERGE_BYTES * keys.size());
    lastTimestamp = timestamp;
  }

  Arena arena() {
    return arena;
  }

  /** The section for a {@link StagedVersion}; null if a run of keys lies in it. Lane only. */
  TreeSection sectionToStage(int table) {
    Section section = sections.get(table);
    if (section == null) {
      return onlyStaged.computeIfAbsent(table, this::newSection);
    }
    return section instanceof TreeSection keys ? keys : null;
  }

  private TreeSection newSection(int table) {
    return new TreeSection(arena, Tables.kind(table));
  }

  /** The section for a new version; commit lane only. */
  Section writableSection(int table) {
    if (sealed) {
      throw SEALED_IS_IMMUTABLE.violated("a write to table %d", table);
    }
    Section section = sections.get(table);
    if (section == null) {
      TreeSection staged = onlyStaged.remove(table);
      section = staged == null ? newSection(table) : staged;
      sections.put(table, section);
      synchronized (tables) {
        tables.add(table);
        grow(tables.size() > FEW_SECTIONS ? SECTION_BYTES : 0);
      }
    }
    return section;
  }

  /** Notes that the counts of the collection changed here; commit lane only. */
  void noteCounted(int recordTable) {
    counted.add(recordTable);
  }

  /** The collections noted so far; commit lane only. */
  Set<Integer> countedTables() {
    return counted;
  }

  /** Tables with entries, in order of their ids. */
  List<Integer> tables() {
    synchronized (tables) {
      return tables.stream().sorted(Comparator.naturalOrder()).toList();
    }
  }

  /** Whether the key, or one with that prefix in a range table, changed after the timestamp. */
  boolean hasNewer(int table, byte[] prefix, long timestamp) {
    Section section = sections.get(table);
    return section != null && section.hasNewer(prefix, timestamp);
  }

  /** Like {@link #hasNewer}, for a caller that holds no view; true if the arena is gone. */
  boolean mayHaveNewer(int table, byte[] prefix, long timestamp) {
    if (!tryRetain()) {
      return true;
    }
    try {
      return hasNewer(table, prefix, timestamp) || !wasIntact();
    } catch (Arena.Evicted | IndexOutOfBoundsException failure) {
      excuse(failure);
      return true;
    } finally {
      release();
    }
  }

  /** The newest version of a key with all older ones, or null. */
  VersionChain versions(int table, byte[] key) {
    Section section = sections.get(table);
    return section == null ? null : section.versions(key);
  }

  @Override
  public Version find(int table, byte[] key, long readTimestamp) {
    Section section = sections.get(table);
    if (section == null) {
      return null;
    }
    try {
      Version found = wasIntact() ? section.find(key, readTimestamp) : null;
      if (wasIntact()) {
        return found;
      }
    } catch (Arena.Evicted | IndexOutOfBoundsException failure) {
      excuse(failure);
    }
    return spilled.find(table, key, readTimestamp);
  }

  @Override
  public Version findRecord(int table, long recordId, long readTimestamp) {
    return peekRecord(table, recordId, readTimestamp, Integer.MAX_VALUE);
  }

  @Override
  public Version peekRecord(int table, long recordId, long readTimestamp, int length) {
    if (!(sections.get(table) instanceof TreeSection records)) {
      return null;
    }
    byte[] key = Tables.recordKey(recordId);
    try {
      Version found = wasIntact() ? records.peek(key, readTimestamp, length) : null;
      if (wasIntact()) {
        return found;
      }
    } catch (Arena.Evicted | IndexOutOfBoundsException failure) {
      excuse(failure);
    }
    return spilled.find(table, key, readTimestamp);
  }

  @Override
  public EntryCursor cursor(int table, KeyRange range, boolean reverse, long readTimestamp) {
    Section section = sections.get(table);
    if (section == null) {
      return null;
    }
    try {
      EntryCursor opened = wasIntact() ? section.cursor(range, reverse, readTimestamp) : null;
      if (wasIntact()) {
        return new MemtableCursor(this, opened, table, range, reverse, readTimestamp);
      }
    } catch (Arena.Evicted | IndexOutOfBoundsException failure) {
      excuse(failure);
    }
    return spilled.cursor(table, range, reverse, readTimestamp);
  }

  @Override
  public boolean opensAtOnce(int table) {
    Section section = sections.get(table);
    return section == null
        || (isInMemory() && section instanceof TreeSection keys && !keys.isFilled());
  }

  @Override
  public boolean isInMemory() {
    return spilled == null;
  }

  @Override
  public boolean mayHave(int table, byte[] key) {
    return isInMemory() || spilled.mayHave(table, key);
  }

  @Override
  public boolean mayHavePatches() {
    return hasPatches;
  }

  @Override
  public long startTimestamp() {
    return startTimestamp;
  }

  @Override
  public long lastTimestamp() {
    return lastTimestamp;
  }

  /** The estimate, unless the arena has clearly outgrown it. */
  @Override
  public long heapBytes() {
    return Math.max(estimate, arena.bytes() / 8 * 7 - 2 * ChunkPool.CHUNK_BYTES);
  }

  @Override
  public void retain() {
    references.retain();
  }

  /** Adds a reference; false if the last one was already released. */
  boolean tryRetain() {
    return references.tryRetain();
  }

  @Override
  public void release() {
    if (references.release()) {
      arena.release();
      if (spilled != null) {
        spilled.release();
      }
    }
  }

  @Override
  public boolean isReleased() {
    return references.isFreed();
  }

  /** Records that a replay of the log might not give all that its readers need. */
  void markIrreplaceable() {
    irreplaceable = true;
  }

  boolean isIrreplaceable() {
    return irreplaceable;
  }
}
