// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A stable store on disk together with {@link MemoryTables}; checkpoints have only the former. */
final class SplitStore implements StableStore {
  private final StableStore disk;
  private final MemoryTables memory;

  SplitStore(StableStore disk, MemoryTables memory) {
    this.disk = disk;
    this.memory = memory;
  }

  @Override
  public OpTime flushed() {
    return disk.flushed();
  }

  @Override
  public StableSnapshot snapshot() {
    MemoryTables.State state = memory.state();
    return new SplitSnapshot(disk.snapshot(), state.tables(), state.heapBytes(), memory.maxBytes());
  }

  @Override
  public void flush(Entries sorted, OpTime upTo) throws IOException {
    ForDisk first = new ForDisk(sorted);
    disk.flush(first, upTo);
    memory.flush(sorted, first.reachedMemory, upTo);
  }

  /** The entries before the first table in memory; those have the largest ids. */
  private static final class ForDisk implements Entries {
    private final Entries all;
    private boolean reachedMemory;

    ForDisk(Entries all) {
      this.all = all;
    }

    @Override
    public boolean next() {
      if (reachedMemory || !all.next()) {
        return false;
      }
      reachedMemory = Tables.isInMemory(all.table());
      return !reachedMemory;
    }

    @Override
    public int table() {
      return all.table();
    }

    @Override
    public byte[] key() {
      return all.key();
    }

    @Override
    public byte[] value() {
      return all.value();
    }
  }

  private static List<Integer> onDisk(List<Integer> tables) {
    return tables.stream().filter(table -> !Tables.isInMemory(table)).toList();
  }

  @Override
  public boolean prepareDrop(List<Integer> tables) throws IOException {
    return disk.prepareDrop(onDisk(tables));
  }

  @Override
  public void dropTables(List<Integer> tables) throws IOException {
    List<Integer> onDisk = onDisk(tables);
    if (!onDisk.isEmpty()) {
      disk.dropTables(onDisk);
    }
    memory.drop(tables);
  }

  @Override
  public void dropBefore(int table, byte[] key) throws IOException {
    disk.dropBefore(table, key);
  }

  @Override
  public boolean hasFilesBefore(int table, byte[] key) {
    return disk.hasFilesBefore(table, key);
  }

  @Override
  public byte[] keyOfLast(int table, long bytes) {
    return disk.keyOfLast(table, bytes);
  }

  @Override
  public void prepareClose() {
    disk.prepareClose();
  }

  @Override
  public Checkpoint checkpoint(long id, List<String> accepted) throws IOException {
    return disk.checkpoint(id, accepted);
  }

  @Override
  public void verifyFile(String name) throws IOException {
    disk.verifyFile(name);
  }

  @Override
  public List<Checkpoint> leftoverCheckpoints() throws IOException {
    return disk.leftoverCheckpoints();
  }

  @Override
  public StableStoreImport beginImport() throws IOException {
    return disk.beginImport();
  }

  @Override
  public long roomBytes() {
    return disk.roomBytes();
  }

  @Override
  public long sizeOf(List<Integer> tables) {
    List<Integer> onDisk = onDisk(tables);
    return onDisk.isEmpty() ? 0 : disk.sizeOf(onDisk);
  }

  @Override
  public Footprint onHeap() {
    long bytes = memory.state().heapBytes().values().stream().mapToLong(Long::longValue).sum();
    return disk.onHeap().plus(new Footprint(bytes, memory.maxBytes()));
  }

  @Override
  public Map<String, Long> statistics() {
    return disk.statistics();
  }

  @Override
  public void close() {
    disk.close();
  }
}
