// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * A disk on the heap that loses unsynced data: at a {@link #crash} each sector written since the
 * last {@code force} of its file randomly keeps its new content or reverts to the old one.
 *
 * <p>Reads see a page cache that survives the death of the process ({@link #killProcess}): unsynced
 * data can be read until power fails, even after a failed {@code force}.
 *
 * <p>Its capacity can be limited, and faults can be injected. Thread-safe.
 */
public final class MemoryDisk implements LogDisk {
  private static final int SECTOR = 512;

  private final TreeMap<String, Content> files = new TreeMap<>();
  private final TreeMap<String, byte[]> smallFiles = new TreeMap<>();
  private final TreeMap<String, byte[]> smallFilesOnDisk = new TreeMap<>();

  /** Small files that were being replaced or deleted (null) when the disk failed. */
  private final TreeMap<String, byte[]> halfReplaced = new TreeMap<>();

  private long capacity = Long.MAX_VALUE;
  private boolean copiesOnWrite;
  private boolean skipsEqualWrites;
  private int writesUntilFailure = -1;
  private boolean forceFailed;
  private int forces;
  private String undeletable;
  private int retired;

  private static final class Content {
    byte[] now;
    byte[] durable;
    final BitSet dirty = new BitSet();
  }

  private final class Handle implements LogFile {
    private final Content content;
    private boolean closed;

    Handle(Content content) {
      this.content = content;
    }

    @Override
    public long size() {
      return content.now.length;
    }

    @Override
    public void read(long position, byte[] into, int offset, int length) throws IOException {
      synchronized (MemoryDisk.this) {
        check(position, length);
        System.arraycopy(content.now, (int) position, into, offset, length);
      }
    }

    @Override
    public void write(long position, byte[] from, int offset, int length) throws IOException {
      synchronized (MemoryDisk.this) {
        check(position, length);
        failIfRequested();
        refuseWithoutRoom();
        int at = (int) position;
        if (skipsEqualWrites
            && Arrays.equals(content.now, at, at + length, from, offset, offset + length)) {
          return;
        }
        System.arraycopy(from, offset, content.now, (int) position, length);
        content.dirty.set((int) position / SECTOR, ((int) position + length + SECTOR - 1) / SECTOR);
      }
    }

    @Override
    public void force() throws IOException {
      synchronized (MemoryDisk.this) {
        check(0, 0);
        forceFailed |= writesUntilFailure == 0;
        failIfRequested();
        if (!content.dirty.isEmpty()) {
          refuseWithoutRoom();
        }
        forces++;
        settle(content, sector -> true);
      }
    }

    private void check(long position, int length) throws IOException {
      if (closed) {
        throw new java.nio.channels.ClosedChannelException();
      }
      if (position < 0 || position + length > content.now.length) {
        throw new IOException(
            "bytes " + position + " to " + (position + length) + " lie outside the file");
      }
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  private static void settle(Content content, java.util.function.IntPredicate reachedDisk) {
    for (int sector = content.dirty.nextSetBit(0);
        sector >= 0;
        sector = content.dirty.nextSetBit(sector + 1)) {
      if (reachedDisk.test(sector)) {
        int from = sector * SECTOR;
        int length = Math.min(SECTOR, content.now.length - from);
        System.arraycopy(content.now, from, content.durable, from, length);
      }
    }
    content.dirty.clear();
  }

  private void failIfRequested() throws IOException {
    if (writesUntilFailure == 0) {
      throw new IOException("the disk failed (injected fault)");
    }
    if (writesUntilFailure > 0) {
      writesUntilFailure--;
    }
  }

  /** Loses power: each unsynced sector survives at random. Open files must not be used again. */
  public synchronized void crash(RandomGenerator random) {
    writeSome(random);
    halfReplace(random);
    if (random.nextBoolean()) {
      settleNames();
    }
    crashLosingAll();
  }

  /** Loses power, and with it everything that was not synced. */
  public synchronized void crashLosingAll() {
    for (Content content : files.values()) {
      content.dirty.clear();
      content.now = content.durable.clone();
    }
    smallFiles.clear();
    smallFiles.putAll(smallFilesOnDisk);
    halfReplaced.clear();
    writesUntilFailure = -1;
    forceFailed = false;
  }

  /**
   * Ends the process: the page cache survives, and the disk works again if it was made to fail.
   * After a failed {@code force} some sectors are on disk; the others usually count as clean, so
   * that no later {@code force} writes them.
   */
  public synchronized void killProcess(RandomGenerator random) {
    if (forceFailed && random.nextInt(4) > 0) {
      writeSome(random);
    }
    halfReplace(random);
    writesUntilFailure = -1;
    forceFailed = false;
  }

  private void writeSome(RandomGenerator random) {
    for (Content content : files.values()) {
      // one disk may keep nearly everything, another nearly nothing
      double odds = random.nextDouble();
      settle(content, sector -> random.nextDouble() < odds);
    }
  }

  private void halfReplace(RandomGenerator random) {
    halfReplaced.forEach(
        (name, content) -> {
          if (random.nextBoolean()) {
            put(name, content);
          }
        });
    halfReplaced.clear();
  }

  private void put(String name, byte[] content) {
    if (content == null) {
      smallFiles.remove(name);
    } else {
      smallFiles.put(name, content);
    }
  }

  private void settleNames() {
    smallFilesOnDisk.clear();
    smallFilesOnDisk.putAll(smallFiles);
  }

  /** A copy of this disk as it would be after a power failure that loses all unsynced data. */
  public synchronized MemoryDisk afterPowerLoss() {
    MemoryDisk left = new MemoryDisk();
    files.forEach(
        (name, content) -> {
          Content copy = new Content();
          copy.now = content.durable.clone();
          copy.durable = content.durable.clone();
          left.files.put(name, copy);
        });
    left.smallFiles.putAll(smallFilesOnDisk);
    left.smallFilesOnDisk.putAll(smallFilesOnDisk);
    return left;
  }

  /**
   * Injects a bug: writes that do not change the content are skipped, though it may not be on disk
   * yet.
   */
  public synchronized void skipEqualWrites() {
    skipsEqualWrites = true;
  }

  /** Corrupts a byte, both on disk and in the cache. */
  public synchronized void damage(String name, int position, byte value) {
    Content content = files.get(name);
    content.now[position] = value;
    content.durable[position] = value;
  }

  /** Cuts a file that is not open. */
  public synchronized void cut(String name, int length) {
    Content content = files.get(name);
    content.now = Arrays.copyOf(content.now, length);
    content.durable = Arrays.copyOf(content.durable, length);
    content.dirty.clear(length / SECTOR, Integer.MAX_VALUE);
  }

  /** Changes a byte of a small file. */
  public synchronized void damageSmallFile(String name, int position, byte value) {
    smallFiles.get(name)[position] = value;
    smallFilesOnDisk.get(name)[position] = value;
  }

  /** A copy of what a reader of the file would see. */
  public synchronized byte[] content(String name) {
    return files.get(name).now.clone();
  }

  public synchronized void capacity(long bytes) {
    capacity = bytes;
  }

  /** Behaves like a copy-on-write file system: even overwriting fails when the disk is full. */
  public synchronized void copiesOnWrite() {
    copiesOnWrite = true;
  }

  private void refuseWithoutRoom() throws DiskFullException {
    if (copiesOnWrite && used() >= capacity) {
      throw new DiskFullException("no room to rewrite existing content");
    }
  }

  /** Lets that many writes and forces succeed and fails every one after them. */
  public synchronized void failAfter(int writes) {
    writesUntilFailure = writes;
  }

  /** Refuses to delete the file of that name; null allows all deletions again. */
  public synchronized void undeletable(String name) {
    undeletable = name;
  }

  /** How many forces there have been. */
  public synchronized int forces() {
    return forces;
  }

  private long used() {
    return files.values().stream().mapToLong(content -> content.now.length).sum();
  }

  @Override
  public synchronized List<String> list() {
    return List.copyOf(files.keySet());
  }

  @Override
  public synchronized LogFile create(String name, long size) throws IOException {
    if (used() + size > capacity) {
      throw new DiskFullException("no room for " + size + " bytes");
    }
    Content content = new Content();
    content.now = new byte[(int) size];
    content.durable = new byte[(int) size];
    files.put(name, content);
    return new Handle(content);
  }

  @Override
  public synchronized LogFile open(String name) throws IOException {
    Content content = files.get(name);
    if (content == null) {
      throw new NoSuchFileException(name);
    }
    return new Handle(content);
  }

  @Override
  public synchronized void delete(String name) throws IOException {
    if (name.equals(undeletable)) {
      throw new IOException("the disk does not delete " + name + " (injected fault)");
    }
    files.remove(name);
    if (smallFiles.containsKey(name)) {
      replaceBy(name, null);
    }
  }

  @Override
  public synchronized byte[] read(String name) {
    byte[] content = smallFiles.get(name);
    return content == null ? null : content.clone();
  }

  @Override
  public synchronized void replace(String name, byte[] content) throws IOException {
    replaceBy(name, Arrays.copyOf(content, content.length));
  }

  private void replaceBy(String name, byte[] content) throws IOException {
    halfReplaced.put(name, content);
    failIfRequested();
    halfReplaced.remove(name);
    put(name, content);
    settleNames();
  }

  @Override
  public synchronized void force() throws IOException {
    failIfRequested();
    settleNames();
  }

  @Override
  public synchronized long usableBytes() {
    return capacity - used();
  }

  @Override
  public void retire(String name, LogFile file) throws IOException {
    retired++;
    LogDisk.super.retire(name, file);
  }

  /** The number of files that a real disk would have freed in bursts. */
  int retired() {
    return retired;
  }
}
