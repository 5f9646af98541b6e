// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.Checkpoint;
import io.tapdb.engine.store.Compaction;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.engine.store.Footprint;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.StableStoreImport;
import io.tapdb.engine.store.StoreFile;
import io.tapdb.oplog.DiskErrors;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rocksdb.FlushOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The durable stable store: RocksDB, normally without a WAL, fed by ingested SST files.
 *
 * <p>A flush writes its entries into new SST files, which RocksDB then ingests atomically, together
 * with the flushed optime, bypassing its own memtable. {@link FlushFiles} splits the entries into
 * files so that compaction rarely rewrites inserts.
 *
 * <p>The small local store, whose data are not in the node's log, writes its small flushes through
 * RocksDB's WAL instead.
 */
public final class RocksStableStore implements StableStore {
  /** Its files as the format of a {@link Checkpoint}. */
  static final String FORMAT = "rocksdb-1";

  static final byte[] FLUSHED = {0};
  private static final String FILE_PREFIX = "flush-";
  private static final long READ_ONLY_CACHE_BYTES = 8 << 20;

  /** How a flush is written to RocksDB. */
  private enum Method {
    FILES,
    LOGGED_BATCH
  }

  private final Path directory;
  private final Method method;
  private final RocksOptions settings;
  private final RocksDB db;
  private final boolean links;
  private final FlushThrottle pace;
  private final Garbage garbage;
  private final RocksGauges gauges;
  private final Compactor compactor;
  private final LargeDrops largeDrops;
  private final LongKeys longKeys;
  private final FirstLevel firstLevel = new FirstLevel();
  private final DiskReads reads = new DiskReads();

  /** Locked while the state changes, and while its files are linked for a checkpoint. */
  private final Object shape = new Object();

  /** Of each table flushed since the start. */
  private final Map<Integer, FlushFiles.End> ends = new HashMap<>();

  private volatile OpTime flushed;
  private long files;

  private RocksStableStore(
      Path directory, Method method, RocksOptions settings, RocksDB db, boolean links)
      throws RocksDBException {
    this.directory = directory;
    this.method = method;
    this.settings = settings;
    this.db = db;
    this.links = links;
    this.garbage = new Garbage(db, settings.options());
    this.gauges = new RocksGauges(db, garbage);
    this.pace = new FlushThrottle(gauges::filesAtLevel0);
    this.compactor = new Compactor(db, garbage, directory.toFile()::getUsableSpace);
    this.largeDrops = new LargeDrops(db, gauges);
    this.longKeys = new LongKeys(db, directory, gauges, compactor, settings.longKeyBytes());
    byte[] stored = db.get(FLUSHED);
    this.flushed = stored == null ? OpTime.NULL : decode(stored);
  }

  /** Opens or creates the store in that directory. */
  public static RocksStableStore open(Path directory, FileSettings settings) throws IOException {
    return open(directory, settings.options());
  }

  /** The same with few open files, for a small store. */
  public static RocksStableStore open(Path directory, long blockCacheBytes) throws IOException {
    return open(
        directory, RocksOptions.forStableStore(blockCacheBytes, RocksOptions.FEW_OPEN_FILES));
  }

  /** The same with other options. */
  static RocksStableStore open(Path directory, RocksOptions settings) throws IOException {
    return open(directory, Method.FILES, settings, true);
  }

  /** The same as on a file system without hard links. */
  static RocksStableStore openWithoutLinks(Path directory, long blockCacheBytes)
      throws IOException {
    RocksOptions settings =
        RocksOptions.forStableStore(blockCacheBytes, RocksOptions.FEW_OPEN_FILES);
    return open(directory, Method.FILES, settings, false);
  }

  /**
   * Opens a store for small, frequent flushes of data that are not in the oplog: each is one batch,
   * synced to RocksDB's WAL.
   */
  public static RocksStableStore openLogged(Path directory, long blockCacheBytes)
      throws IOException {
    return open(directory, Method.LOGGED_BATCH, new RocksOptions(blockCacheBytes), true);
  }

  /**
   * Opens the store of a stopped node read-only, without changing a byte of the directory; flushes
   * fail.
   */
  public static RocksStableStore openReadOnly(Path directory) throws IOException {
    return openReadOnly(directory, new RocksOptions(READ_ONLY_CACHE_BYTES));
  }

  /** Opens a damaged store read-only. Tables that are cut or missing fail only their readers. */
  public static RocksStableStore openDamaged(Path directory, long blockCacheBytes, int openFiles)
      throws IOException {
    RocksOptions settings = RocksOptions.forStableStore(blockCacheBytes, openFiles);
    settings.options().setParanoidChecks(false).setSkipStatsUpdateOnDbOpen(true);
    RocksStableStore store = openReadOnly(directory, settings);
    store.compactor.end();
    return store;
  }

  private static RocksStableStore openReadOnly(Path directory, RocksOptions settings)
      throws IOException {
    settings.options().setCreateIfMissing(false);
    try {
      Path present = new StoreDirectories(directory).present();
      RocksDB db = RocksDB.openReadOnly(settings.options(), present.toString());
      return over(db, present, Method.FILES, settings, false);
    } catch (RocksDBException failure) {
      settings.close();
      throw RocksKeys.toIoException(failure);
    }
  }

  private static RocksStableStore open(
      Path directory, Method method, RocksOptions settings, boolean mayLink) throws IOException {
    try {
      new StoreDirectories(directory).tidy();
      StoreDirectories.create(directory);
      requireCurrent(directory);
      deleteLeftovers(directory);
      boolean links = mayLink && HardLinks.areSupportedIn(directory, FILE_PREFIX);
      RocksStableStore store = over(settings.open(directory), directory, method, settings, links);
      store.longKeys.start();
      store.compactor.start(store.longKeys::look);
      return store;
    } catch (IOException failure) {
      settings.close();
      throw failure;
    } catch (RocksDBException failure) {
      settings.close();
      throw RocksKeys.toIoException(failure);
    }
  }

  /**
   * Takes over an open database, or closes it if the first reads meet damage: it would keep the
   * directory locked against the copy that is to take its place.
   */
  private static RocksStableStore over(
      RocksDB db, Path directory, Method method, RocksOptions settings, boolean links)
      throws RocksDBException {
    try {
      return new RocksStableStore(directory, method, settings, db, links);
    } catch (RocksDBException | RuntimeException unreadable) {
      db.close();
      throw unreadable;
    }
  }

  /** Without this file RocksDB would begin an empty store, and delete the tables. */
  private static void requireCurrent(Path directory) throws IOException {
    if (Files.notExists(directory.resolve("CURRENT"))
        && StoreDirectories.list(directory).stream()
            .anyMatch(file -> file.toString().endsWith(".sst"))) {
      throw new DamagedFileException("CURRENT", "it is missing");
    }
  }

  /** Begins or continues a copy that is to replace a store which cannot be opened. */
  public static StableStoreImport importInto(Path directory) throws IOException {
    return new RocksImport(directory);
  }

  /** Files that were written but not ingested before a crash. */
  private static void deleteLeftovers(Path directory) throws IOException {
    try (Stream<Path> paths = Files.list(directory)) {
      for (Path path : paths.toList()) {
        if (path.getFileName().toString().startsWith(FILE_PREFIX)) {
          Files.delete(path);
        }
      }
    }
  }

  private static byte[] encode(OpTime opTime) {
    return ByteBuffer.allocate(16).putLong(opTime.timestamp()).putLong(opTime.term()).array();
  }

  static OpTime decode(byte[] stored) {
    ByteBuffer buffer = ByteBuffer.wrap(stored);
    return new OpTime(buffer.getLong(), buffer.getLong());
  }

  @Override
  public OpTime flushed() {
    return flushed;
  }

  @Override
  public StableSnapshot snapshot() {
    ReadDelay delay = new ReadDelay(db, settings.readDelayMicros());
    return new RocksSnapshot(db, db.getSnapshot(), longKeys, reads, delay);
  }

  @Override
  public void flush(Entries sorted, OpTime upTo) throws IOException {
    longKeys.awaitRoom();
    if (method == Method.FILES) {
      flushAsFiles(sorted, upTo);
    } else {
      flushAsBatch(sorted, upTo);
    }
  }

  @Override
  public void prepareClose() {
    pace.end();
    compactor.end();
  }

  private void flushAsBatch(Entries sorted, OpTime upTo) throws IOException {
    try (WriteBatch batch = new WriteBatch();
        WriteOptions synced = new WriteOptions().setSync(true)) {
      batch.put(FLUSHED, encode(upTo));
      while (sorted.next()) {
        byte[] key = RocksKeys.key(sorted.table(), sorted.key());
        if (sorted.value() == null) {
          batch.delete(key);
        } else {
          batch.put(key, sorted.value());
        }
      }
      synchronized (shape) {
        db.write(synced, batch);
        flushed = upTo;
      }
      compactor.noteFlushed(batch.getDataSize());
    } catch (RocksDBException failure) {
      throw RocksKeys.toIoException(failure);
    }
  }

  private void flushAsFiles(Entries sorted, OpTime upTo) throws IOException {
    pace.await();
    List<String> written = new ArrayList<>();
    try (SstWriter out = new SstWriter(settings, this::nextFile, written)) {
      FlushFiles tables = new FlushFiles(out, ends);
      out.put(FLUSHED, encode(upTo));
      while (sorted.next()) {
        tables.put(sorted.table(), sorted.key(), sorted.value());
      }
      tables.finish();
      synchronized (shape) {
        ingest(written);
        flushed = upTo;
      }
      compactor.noteFlushed(out.totalBytes());
      firstLevel.after(tables.mergedBytes()).ifPresent(bytes -> FirstLevel.resize(db, bytes));
    } catch (RocksDBException failure) {
      throw RocksKeys.toIoException(failure);
    } finally {
      for (String file : written) {
        Files.deleteIfExists(Path.of(file));
      }
    }
  }

  private String nextFile() {
    return directory.resolve(FILE_PREFIX + files++ + ".sst").toString();
  }

  private void ingest(List<String> written) throws IOException {
    try (IngestExternalFileOptions options =
        new IngestExternalFileOptions()
            .setMoveFiles(links)
            .setSnapshotConsistency(true)
            .setAllowGlobalSeqNo(true)
            .setAllowBlockingFlush(true)) {
      db.ingestExternalFile(written, options);
    } catch (RocksDBException failure) {
      throw RocksKeys.toMetadataIoException(failure);
    }
  }

  @Override
  public boolean prepareDrop(List<Integer> tables) throws IOException {
    return largeDrops.prepare(tables);
  }

  @Override
  public void dropTables(List<Integer> tables) throws IOException {
    if (tables.isEmpty()) {
      return;
    }
    tables.forEach(ends::remove);
    long bytes = sizeOf(tables);
    try (WriteBatch batch = new WriteBatch();
        WriteOptions options = new WriteOptions().setDisableWAL(method == Method.FILES);
        FlushOptions wait = new FlushOptions().setWaitForFlush(true)) {
      for (int table : tables) {
        batch.deleteRange(RocksKeys.first(table), RocksKeys.first(table + 1));
      }
      db.write(options, batch);
      db.flush(wait);
      compactor.noteDropped(bytes + longKeys.noteDropped(tables));
    } catch (RocksDBException failure) {
      throw RocksKeys.toIoException(failure);
    }
  }

  @Override
  public void dropBefore(int table, byte[] key) throws IOException {
    byte[] begin = RocksKeys.first(table);
    byte[] end = RocksKeys.key(table, key);
    try (WriteOptions options = new WriteOptions().setDisableWAL(method == Method.FILES);
        FlushOptions wait = new FlushOptions().setWaitForFlush(true)) {
      // whole files go at once, the rest with the next compaction
      db.deleteFilesInRanges(null, List.of(begin, end), false);
      long bytes = gauges.sizeBetween(begin, end);
      db.deleteRange(options, begin, end);
      db.flush(wait);
      compactor.noteDropped(bytes);
    } catch (RocksDBException failure) {
      throw RocksKeys.toIoException(failure);
    }
  }

  /** RocksDB deletes no file that is at level 0 or being compacted. */
  @Override
  public boolean hasFilesBefore(int table, byte[] key) {
    return garbage.hasFilesBetween(RocksKeys.first(table), RocksKeys.key(table, key));
  }

  @Override
  public Compaction compact(List<Integer> tables) {
    return compactor.request(tables.stream().map(RocksKeys::whole).toList());
  }

  /** What its thread does every few seconds. */
  void reclaim() {
    compactor.look();
    longKeys.look();
  }

  @Override
  public long deletedBytes(List<Integer> tables) {
    return gauges.deletedBytes(tables);
  }

  @Override
  public Checkpoint checkpoint(long id, List<String> accepted) throws IOException {
    try {
      return new LinkedCheckpoints(directory).make(id, accepted, this);
    } catch (IOException | StoreDamagedException failed) {
      new LiveFiles(db, directory).verifyNamedBy(failed);
      throw failed instanceof IOException same
          ? same
          : new IOException(failed.getMessage(), failed);
    }
  }

  @Override
  public void verifyFile(String name) throws IOException {
    new LiveFiles(db, directory).verify(name);
  }

  @Override
  public boolean needsReopening() {
    return gauges.hasBackgroundErrors();
  }

  /** RocksDB answers every write, also an empty one, with the error that has stopped it. */
  @Override
  public boolean isStoppedByFileLimit() {
    try (WriteBatch nothing = new WriteBatch();
        WriteOptions unlogged = new WriteOptions().setDisableWAL(true).setNoSlowdown(true)) {
      db.write(unlogged, nothing);
      return false;
    } catch (RocksDBException refused) {
      return DiskErrors.isOfFileLimit(refused);
    }
  }

  @Override
  public List<Checkpoint> leftoverCheckpoints() throws IOException {
    return new LinkedCheckpoints(directory).leftovers();
  }

  @Override
  public List<StoreFile> files() throws IOException {
    return ListedFile.all(db, directory);
  }

  /** Whether a checkpoint can be made of hard links. */
  boolean hasLinks() {
    return links;
  }

  /** Links the files of the current state into a directory, and returns its optime. */
  OpTime link(Path into) throws IOException {
    try (org.rocksdb.Checkpoint linked = org.rocksdb.Checkpoint.create(db)) {
      synchronized (shape) {
        linked.createCheckpoint(into.toString());
        return flushed;
      }
    } catch (RocksDBException failure) {
      throw RocksKeys.toIoException(failure);
    }
  }

  @Override
  public StableStoreImport beginImport() throws IOException {
    return new RocksImport(directory);
  }

  @Override
  public long sizeOf(List<Integer> tables) {
    return gauges.sizeOf(tables);
  }

  @Override
  public byte[] keyOfLast(int table, long bytes) {
    return gauges.keyOfLast(table, bytes);
  }

  @Override
  public Footprint offHeap() {
    return new Footprint(gauges.offHeapBytes() + longKeys.endBytes(), settings.maxBytes());
  }

  @Override
  public Map<String, Long> statistics() {
    return gauges.statistics();
  }

  @Override
  public void close() {
    reads.close();
    compactor.close();
    db.close();
    settings.close();
  }
}
