// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.OpTime;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.pcollections.PSortedMap;

/**
 * One state of the {@link MemoryTables} as files, for a backup. Each is an {@link EntriesFile} with
 * a slice of one table, and is made only when it is read, so the image takes almost no memory. The
 * first file says which collections are complete; without it the others are useless.
 */
public final class MemoryImage implements Checkpoint {
  private static final int SLICE_BYTES = 1 << 20;

  /** The magic number, the optime, the end mark and the checksum. */
  private static final int FILE_FRAME = 36;

  /** The table and the two lengths. */
  private static final int ENTRY_FRAME = 12;

  private record Slice(int table, PSortedMap<byte[], byte[]> entries, long bytes) {}

  private final MemoryTables.State state;
  private final NavigableMap<String, Slice> slices = new TreeMap<>();

  /** The tables as of their last flush. */
  public MemoryImage(MemoryTables tables) {
    this.state = tables.state();
    new TreeMap<>(state.tables()).forEach(this::slice);
  }

  /** The name of the file with that number, counted from 0. */
  public static String name(int number) {
    return String.format(Locale.ROOT, "MEMORY-%06d", number);
  }

  /** Whether a file has such a name. */
  public static boolean isName(String file) {
    return file.matches("MEMORY-\\d{6}");
  }

  private void slice(int table, PSortedMap<byte[], byte[]> entries) {
    PSortedMap<byte[], byte[]> rest = entries;
    long bytes = 0;
    for (Map.Entry<byte[], byte[]> entry : entries.entrySet()) {
      if (bytes >= SLICE_BYTES) {
        add(table, rest.headMap(entry.getKey(), false), bytes);
        rest = rest.tailMap(entry.getKey(), true);
        bytes = 0;
      }
      bytes += ENTRY_FRAME + entry.getKey().length + entry.getValue().length;
    }
    if (bytes > 0) {
      add(table, rest, bytes);
    }
  }

  private void add(int table, PSortedMap<byte[], byte[]> entries, long bytes) {
    slices.put(name(slices.size()), new Slice(table, entries, FILE_FRAME + bytes));
  }

  /** Empty tables that continue the stable store as of that entry, so that none counts as lost. */
  public static void begin(MemoryTables tables, OpTime flushed) {
    tables.flush(null, false, flushed);
  }

  /** Adds a file of an image to tables that were {@linkplain #begin begun}. */
  public static void load(MemoryTables tables, byte[] file) throws IOException {
    try {
      EntriesFile.Reader entries = new EntriesFile.Reader(new ByteArrayInputStream(file));
      tables.flush(entries, entries.next(), tables.state().flushed());
    } catch (UncheckedIOException damaged) {
      throw damaged.getCause();
    }
  }

  /** Whether it has all documents of the collection with that table. */
  public boolean holds(int recordTable) {
    PSortedMap<byte[], byte[]> held = state.tables().get(Tables.HELD);
    byte[] row = held == null ? null : held.get(CollectionTotals.key(recordTable));
    return row != null && Tables.recordId(row) == HeldRecords.ALL;
  }

  /** The content of a file. */
  public byte[] content(String name) throws IOException {
    Slice slice = slices.get(name);
    if (slice == null) {
      throw new IOException("the checkpoint has no file '" + name + "'");
    }
    return LargeBuffers.take(slice.bytes(), () -> write(slice));
  }

  private byte[] write(Slice slice) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream((int) slice.bytes());
    EntriesFile.write(
        new SplitSnapshot(
            new OnlyOpTime(at()), Map.of(slice.table(), slice.entries()), Map.of(), 0),
        out);
    return out.toByteArray();
  }

  @Override
  public long id() {
    return 0;
  }

  @Override
  public OpTime at() {
    return state.flushed();
  }

  @Override
  public String format() {
    return EntriesFile.FORMAT;
  }

  @Override
  public List<FileInfo> files() {
    return slices.entrySet().stream()
        .map(each -> new FileInfo(each.getKey(), each.getValue().bytes()))
        .toList();
  }

  @Override
  public int read(String name, long offset, byte[] into, int from, int length) throws IOException {
    byte[] bytes = content(name);
    int count = Math.clamp(bytes.length - offset, 0, length);
    System.arraycopy(bytes, (int) Math.min(offset, bytes.length), into, from, count);
    return count;
  }

  @Override
  public void close() {
    // it has no files of its own
  }

  /** The part on disk of a snapshot that has only a slice. */
  private record OnlyOpTime(OpTime flushed) implements StableSnapshot {
    @Override
    public List<Integer> tables() {
      return List.of();
    }

    @Override
    public byte[] get(int table, byte[] key) {
      return null;
    }

    @Override
    public boolean mayHave(int table, byte[] key) {
      return false;
    }

    @Override
    public EntryCursor scan(int table, KeyRange range, boolean reverse) {
      throw new IllegalStateException("there is no table " + table);
    }

    @Override
    public void close() {
      // nothing is open
    }
  }
}
