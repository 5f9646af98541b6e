// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.engine.io.FileTrees;
import io.tapdb.engine.searchindex.SearchFiles;
import io.tapdb.engine.searchindex.SearchSettings;
import io.tapdb.engine.store.SpillStore;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.StableStoreImport;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.store.cache.PageCache;
import io.tapdb.engine.store.io.ChronicleStableStore;
import io.tapdb.engine.store.io.CopySpace;
import io.tapdb.engine.store.io.FileSettings;
import io.tapdb.engine.store.io.RocksSpillStore;
import io.tapdb.engine.store.io.RocksStableStore;
import io.tapdb.oplog.io.Descriptors;
import io.tapdb.replica.level.DirectoryMark;
import io.tapdb.replica.port.RollbackFiles;
import io.tapdb.replica.port.StoreFiles;
import io.tapdb.replica.port.UserRequests;
import io.tapdb.search.LuceneFiles;
import io.tapdb.search.io.DiskDirectories;
import io.tapdb.server.config.DataDirectory;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.user.OperatorRequests;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The stores of a node in its data directory, or in memory for the memory engine. */
public final class DirectoryStores implements StoreFiles {
  /** Stores that are opened again need few more descriptors than they gave back. */
  private static final int FILES_TO_REOPEN = 64;

  private static final int LOCAL_CACHE_BYTES = 8 << 20;
  private static final long DISK_PAUSE_MILLIS = 1000;

  private final DataDirectory directory;
  private final ServerOptions options;
  private final Hosting hosting;
  private final CacheSizes caches;

  /** One for all engines that the node opens in turn, since its buffers are never freed. */
  private final PageCache cache;

  private volatile LongSupplier readDelayMicros = () -> 0;

  public DirectoryStores(DataDirectory directory, ServerOptions options) {
    this(directory, options, Hosting.OWN_JVM);
  }

  DirectoryStores(DataDirectory directory, ServerOptions options, Hosting hosting) {
    this.hosting = hosting;
    this.directory = directory;
    this.options = options;
    long given = options.cacheMegabytes() << 20;
    this.caches = CacheSizes.of(given > 0 ? given : CacheSizes.DEFAULT_BYTES);
    long pages = options.isVolatile() ? 0 : caches.pageBytes();
    // the memtables follow the cache, and stay on the heap where no cache can lend to them
    this.cache =
        hosting.isGuest() || options.isVolatile()
            ? PageCache.onHeap(Math.min(pages, hosting.heapBytes() / 8))
            : PageCache.offHeap(pages, hosting.heapBytes() / 8);
  }

  @Override
  public StableStore stableStore() throws IOException {
    long given = options.cacheMegabytes() << 20;
    if (options.isVolatile()) {
      long offHeap = given > 0 ? given : MachineMemory.memoryEngineBytes();
      long keys = hosting.heapBytes() / 4;
      return ChronicleStableStore.open(
          new ChronicleStableStore.Limits(offHeap, keys),
          directory.part("scratch").resolve("copies"));
    }
    FileSettings settings =
        new FileSettings(
            blockCacheBytes(),
            openFiles(),
            MachineShare.blockCompressor(options),
            () -> readDelayMicros.getAsLong());
    return store("base", path -> RocksStableStore.open(path, settings));
  }

  /** Imitates a slow disk, as far as a test asks for that. */
  void delayReads(LongSupplier micros) {
    readDelayMicros = micros;
  }

  @Override
  public StableStore damagedStore() throws IOException {
    return store(
        "base", path -> RocksStableStore.openDamaged(path, blockCacheBytes(), openFiles()));
  }

  @Override
  public boolean awaitDisk() throws IOException {
    try {
      Thread.sleep(DISK_PAUSE_MILLIS);
      return true;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node was stopped while it waited for its disk");
    }
  }

  private long blockCacheBytes() {
    return caches.blockBytes();
  }

  private static int openFiles() {
    return StoreSettings.openFilesOfBase(OpenFiles.ofProcess().max());
  }

  @Override
  public StableStore localStore() throws IOException {
    return store("local", path -> RocksStableStore.openLogged(path, LOCAL_CACHE_BYTES));
  }

  @Override
  public StableStoreImport beginImport() throws IOException {
    return RocksStableStore.importInto(directory.part("base"));
  }

  @Override
  public long storeBytes() {
    return CopySpace.taken(directory.part("base"));
  }

  @Override
  public boolean canOpenFiles() {
    return Descriptors.areFree(FILES_TO_REOPEN, directory.path());
  }

  @Override
  public long roomForCopy() {
    return CopySpace.available(directory.part("base"));
  }

  @Override
  public void setAside(Set<String> parts, Set<String> first) throws IOException {
    DamagedFiles.of(directory.path()).keep(parts, first);
  }

  @Override
  public void discardStore() throws IOException {
    FileTrees.delete(directory.part("base"));
  }

  @Override
  public void discardLocalStore() throws IOException {
    FileTrees.delete(directory.part("local"));
  }

  @Override
  public SpillStore spillStore() throws IOException {
    return new RocksSpillStore(directory.part("scratch").resolve("versions"));
  }

  @Override
  public PageCache cache() {
    return cache;
  }

  @Override
  public SearchFiles searchFiles() {
    return new LuceneFiles(new DiskDirectories(directory.part("search")), hosting.heapBytes());
  }

  @Override
  public SearchSettings searchSettings(long heapBytes) {
    SearchSettings usual = SearchSettings.ofHeap(heapBytes);
    return hosting.isSearched() ? usual : usual.withoutIndexing();
  }

  @Override
  public RollbackFiles rollbackFiles() {
    return new DirectoryRollbackFiles(directory.part("rollback"));
  }

  @Override
  public UserRequests userRequests() {
    return new OperatorRequests(hosting.environment(), directory.path());
  }

  @Override
  public DirectoryMark mark() {
    return directory.mark();
  }

  /** How to open a store on disk. */
  private interface Opening {
    RocksStableStore open(Path path) throws IOException;
  }

  private RocksStableStore store(String part, Opening opening) throws IOException {
    Path path = directory.part(part);
    try {
      return opening.open(path);
    } catch (IOException refused) {
      throw new IOException(
          "the store in "
              + path
              + " cannot be opened ("
              + refused.getMessage()
              + "); "
              + advice(path),
          refused);
    }
  }

  private static String advice(Path path) {
    return isOurs(path)
        ? "if it is damaged, restore a backup; a member of a set copies the data from another one if it"
            + " is started with --replSet"
        : "the user "
            + System.getProperty("user.name")
            + " may not read and write all of it: give the data directory and everything in it to the"
            + " user that runs the node, or start the node as the one that owns it";
  }

  private static boolean isOurs(Path path) {
    try (Stream<Path> files = Files.walk(path)) {
      return files.allMatch(each -> Files.isReadable(each) && Files.isWritable(each));
    } catch (IOException | UncheckedIOException hidden) {
      return false;
    }
  }
}
