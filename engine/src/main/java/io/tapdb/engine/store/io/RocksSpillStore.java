// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.io.FileTrees;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.Footprint;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.SpillStore;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.DiskFullException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * The spill store: a separate RocksDB, opened when first needed and deleted at each start.
 *
 * <p>A spilled layer is a range of {@link VersionKeys}, so that the versions of a key are adjacent,
 * newest first, and the keys are sorted.
 *
 * <p>It leaves disk space for the flush of a layer: flushes free space, so a disk filled up with
 * layers that wait to be flushed would stay full forever.
 */
public final class RocksSpillStore implements SpillStore {
  private static final long BLOCK_CACHE_BYTES = 16L << 20;

  /**
   * Three times the largest layer: once for the layer to be spilled, and twice for the next flush,
   * whose last write may be large itself.
   */
  private static final long MIN_FREE_BYTES = 3 * (64L << 20);

  private static final byte REMOVED = 0;
  private static final byte PRESENT = 1;

  private final Path directory;
  private final long minFreeBytes;
  private RocksOptions settings;
  private volatile RocksDB db;
  private boolean links;
  private int layers;
  private boolean usesReserve;

  /** Uses that directory; its content is deleted. */
  public RocksSpillStore(Path directory) throws IOException {
    this(directory, MIN_FREE_BYTES);
  }

  RocksSpillStore(Path directory, long minFreeBytes) throws IOException {
    this.directory = directory;
    this.minFreeBytes = minFreeBytes;
    FileTrees.delete(directory);
    Files.createDirectories(directory);
  }

  @Override
  public synchronized Spilled spill(Versions versions) throws IOException {
    long free = directory.toFile().getUsableSpace();
    if (!usesReserve && free < minFreeBytes) {
      throw new DiskFullException(
          "spilling versions that may not be flushed yet needs "
              + minFreeBytes
              + " free bytes, so that others can be flushed later, but the disk has only "
              + free);
    }
    List<String> written = new ArrayList<>();
    int layer = ++layers;
    try {
      open();
      try (SstWriter files = new SstWriter(settings, () -> file(layer, written.size()), written)) {
        while (versions.next()) {
          files.put(
              VersionKeys.of(layer, versions.table(), versions.key(), versions.timestamp()),
              marked(versions.value()));
        }
        files.endFile();
      }
      try (IngestExternalFileOptions options =
          new IngestExternalFileOptions().setMoveFiles(links)) {
        db.ingestExternalFile(written, options);
      }
      return new Layer(layer);
    } catch (RocksDBException failure) {
      throw RocksKeys.toIoException(failure);
    } finally {
      // ingested files have been moved; leftovers of a failed attempt would keep a full disk full
      for (String file : written) {
        Files.deleteIfExists(Path.of(file));
      }
    }
  }

  @Override
  public synchronized void useReserve(boolean allowed) {
    usesReserve = allowed;
  }

  @Override
  public long freeBytes() {
    return Math.max(0, directory.toFile().getUsableSpace() - minFreeBytes);
  }

  @Override
  public Footprint offHeap() {
    try {
      long bytes = db == null ? 0 : db.getLongProperty("rocksdb.block-cache-usage");
      return new Footprint(bytes, BLOCK_CACHE_BYTES);
    } catch (RocksDBException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private String file(int layer, int number) {
    return directory.resolve("spill-" + layer + "-" + number + ".sst").toString();
  }

  private void open() throws IOException, RocksDBException {
    if (db == null) {
      settings = new RocksOptions(BLOCK_CACHE_BYTES);
      db = RocksDB.open(settings.options(), directory.toString());
      links = HardLinks.areSupportedIn(directory, "links-");
    }
  }

  private static byte[] marked(byte[] value) {
    if (value == null) {
      return new byte[] {REMOVED};
    }
    byte[] marked = LargeBuffers.allocate(value.length + 1);
    marked[0] = PRESENT;
    System.arraycopy(value, 0, marked, 1, value.length);
    return marked;
  }

  private static byte[] unmarked(byte[] marked) {
    return marked[0] == REMOVED ? null : LargeBuffers.copyOfRange(marked, 1, marked.length);
  }

  @Override
  public synchronized void close() {
    if (db != null) {
      db.close();
      settings.close();
    }
  }

  private final class Layer implements Spilled {
    private final int layer;

    Layer(int layer) {
      this.layer = layer;
    }

    @Override
    public byte[][] find(int table, byte[] key, long readTimestamp) {
      try (Walk walk = new Walk(table, new KeyRange(key, null), false, readTimestamp)) {
        return walk.next() && Arrays.equals(walk.key(), key) ? new byte[][] {walk.value()} : null;
      }
    }

    @Override
    public EntryCursor cursor(int table, KeyRange range, boolean reverse, long readTimestamp) {
      return new Walk(table, range, reverse, readTimestamp);
    }

    @Override
    public void close() {
      byte[] first = VersionKeys.first(layer, 0);
      byte[] behind = VersionKeys.first(layer + 1, 0);
      try {
        db.deleteFilesInRanges(db.getDefaultColumnFamily(), List.of(first, behind), false);
        db.deleteRange(first, behind);
      } catch (RocksDBException failure) {
        throw new StoreDamagedException(failure);
      }
    }

    /** Iterates over the keys, reading as many versions of each as necessary. */
    private final class Walk implements EntryCursor {
      private final int table;
      private final boolean reverse;
      private final long readTimestamp;
      private final Slice low;
      private final Slice high;
      private final ReadOptions options;
      private final RocksIterator iterator;
      private byte[] key;
      private byte[] value;

      Walk(int table, KeyRange range, boolean reverse, long readTimestamp) {
        this.table = table;
        this.reverse = reverse;
        this.readTimestamp = readTimestamp;
        low = new Slice(range.low() == null ? VersionKeys.first(layer, table) : at(range.low()));
        high =
            new Slice(
                range.high() == null ? VersionKeys.first(layer, table + 1) : at(range.high()));
        options = new ReadOptions().setIterateLowerBound(low).setIterateUpperBound(high);
        iterator = db.newIterator(options);
        if (reverse) {
          iterator.seekToLast();
        } else {
          iterator.seekToFirst();
        }
      }

      private byte[] at(byte[] bound) {
        return VersionKeys.first(layer, table, bound);
      }

      @Override
      public boolean next() {
        while (isAtEntry()) {
          byte[] first = iterator.key();
          boolean visible = reverse ? readBackwards(first) : readForwards(first);
          if (visible) {
            key = VersionKeys.key(first);
            return true;
          }
        }
        return false;
      }

      /** Whether there is an entry; the end and a failed disk differ only in the status. */
      private boolean isAtEntry() {
        if (iterator.isValid()) {
          return true;
        }
        try {
          iterator.status();
          return false;
        } catch (RocksDBException failure) {
          throw new StoreDamagedException(failure);
        }
      }

      private boolean isVisible(byte[] version) {
        return Long.compareUnsigned(VersionKeys.timestamp(version), readTimestamp) <= 0;
      }

      /** Newest first: the first visible version counts, the others of the key are skipped. */
      private boolean readForwards(byte[] first) {
        boolean found = false;
        byte[] version = first;
        while (version != null) {
          if (!found && isVisible(version)) {
            value = unmarked(iterator.value());
            found = true;
          }
          iterator.next();
          version = another(first);
        }
        return found;
      }

      /** Oldest first: the last visible version counts. */
      private boolean readBackwards(byte[] first) {
        boolean found = false;
        byte[] version = first;
        while (version != null) {
          if (isVisible(version)) {
            value = unmarked(iterator.value());
            found = true;
          }
          iterator.prev();
          version = another(first);
        }
        return found;
      }

      /** The current version if it belongs to the same key, or null. */
      private byte[] another(byte[] first) {
        byte[] version = isAtEntry() ? iterator.key() : null;
        return version != null && VersionKeys.sameKey(version, first) ? version : null;
      }

      @Override
      public byte[] key() {
        return key;
      }

      @Override
      public byte[] value() {
        return value;
      }

      @Override
      public void seek(byte[] target) {
        if (reverse) {
          iterator.seekForPrev(at(target));
        } else {
          iterator.seek(at(target));
        }
      }

      @Override
      public void close() {
        iterator.close();
        options.close();
        low.close();
        high.close();
      }
    }
  }
}
