// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.VoteRecord;
import io.tapdb.engine.StoredData;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.engine.store.StoreFile;
import io.tapdb.engine.store.io.RocksStableStore;
import io.tapdb.oplog.LogInspection;
import io.tapdb.oplog.LogReport;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.io.ReadOnlyDisk;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.MemberFiles;
import io.tapdb.replica.data.ScrubPass;
import io.tapdb.replica.data.ScrubRecord;
import io.tapdb.replica.data.SyncMarker;
import io.tapdb.server.config.DataDirectory;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.config.StoredFormat;
import io.tapdb.tools.inspect.DirectoryFacts.MemberFacts;
import io.tapdb.tools.inspect.DirectoryFacts.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the data directory of a stopped node. All files are opened read-only. */
final class DirectoryReader implements AutoCloseable {
  /** How much of the table files is verified unless all are requested. */
  private static final long MAX_TABLE_BYTES = 512L << 20;

  private static final List<String> PARTS =
      List.of(
          "oplog",
          "base",
          "local",
          "scratch",
          "search",
          "rollback",
          "rollback.changes",
          "base.import",
          "base.old",
          "base.checkpoint");

  /**
   * Reads a part of the directory. If it is damaged, the problem is recorded and a default value
   * used.
   */
  private interface Reading<T> {
    T read() throws IOException;
  }

  private final Path directory;
  private final boolean verify;
  private final ReadOnlyDisk oplogDisk;
  private final List<Problem> problems = new ArrayList<>();
  private final ScrubRecord.Passes scrubs;
  private long tableBytes;
  private boolean storesRead = true;

  private DirectoryReader(Path directory, boolean verify) {
    this.directory = directory;
    this.verify = verify;
    this.oplogDisk = new ReadOnlyDisk(directory.resolve("oplog"));
    this.scrubs = ScrubRecord.Passes.storedOn(oplogDisk);
  }

  /**
   * Opens a directory.
   *
   * @param verify whether to read all of it, not only what is needed for an overview
   * @throws NotReadableException when it is not a data directory of TapDB or a node uses it
   */
  static DirectoryReader open(Path directory, boolean verify)
      throws IOException, NotReadableException {
    DirectoryKind.check(directory);
    String process = DataDirectory.processUsing(directory);
    if (process != null) {
      throw new NotReadableException(
          InspectCommand.REFUSED,
          directory
              + " is in use by process "
              + process
              + ": stop that node first, or query it: rs.status() and the collection oplog.rs of"
              + " the database local show the same");
    }
    return new DirectoryReader(directory, verify);
  }

  DirectoryFacts facts() throws IOException, NotReadableException {
    StoredFormat format = format();
    MemberFacts member = member();
    StoredData stored = stored(format);
    boolean all =
        verify || scrubs.suspects().stream().anyMatch(each -> each.kind() == Damage.Kind.OPLOG);
    LogReport log = LogInspection.open(oplogDisk, upTo(stored), all).report();
    boolean keeps = format == null || !ServerOptions.MEMORY.equals(format.engine());
    if (keeps && member.sync() == null && stored != null && log.refusal() == null) {
      String misfit = OplogGap.between(stored.upTo(), log);
      if (misfit != null) {
        problems.add(new Problem("oplog", misfit));
      }
    }
    return new DirectoryFacts(
        directory.toString(), format, member, stored, log, diskUse(), scrubs, storesRead, problems);
  }

  /** The oplog, to read entries from. */
  LogInspection oplog() throws IOException {
    return LogInspection.open(oplogDisk, OpTime.NULL, false);
  }

  /** The configuration of the set, or null if the node is in none. */
  Doc config() throws IOException {
    return new MemberFiles(oplogDisk).config();
  }

  /**
   * Passes on the documents of a collection in the stable store; false if there is no such
   * collection.
   */
  boolean documents(Namespace namespace, Predicate<Doc> to) throws IOException {
    return StoredData.documents(
        RocksStableStore.openReadOnly(directory.resolve("base")), namespace, to);
  }

  private static OpTime upTo(StoredData stored) {
    return stored == null ? OpTime.NULL : stored.upTo();
  }

  private StoredFormat format() throws IOException, NotReadableException {
    if (!Files.exists(directory.resolve(StoredFormat.FILE))) {
      problems.add(new Problem(StoredFormat.FILE, "the file is missing"));
      return null;
    }
    StoredFormat format = noting(StoredFormat.FILE, () -> StoredFormat.read(directory), null);
    if (format != null && format.level() < 0) {
      throw new NotReadableException(
          InspectCommand.REFUSED,
          directory
              + " has format "
              + format.format()
              + ", which this version cannot read; use the version that wrote it");
    }
    return format;
  }

  private MemberFacts member() {
    MemberFiles files = new MemberFiles(oplogDisk);
    Doc config = noting("oplog/CONFIG", files::config, null);
    int place = config == null ? -1 : noting("oplog/PLACE", () -> files.placeIn(config), -1);
    VoteRecord vote = noting("oplog/VOTE", files::vote, VoteRecord.NONE);
    SyncMarker sync = noting("oplog/SYNC", files::sync, null);
    int rollbacks = noting("oplog/ROLLBACK_ID", files::rollbackId, 1) - 1;
    noting("oplog/DELAY", files::delaySecs, 0L);
    noting("oplog/READ_ONLY", files::readOnlyBackup, "");
    noting("oplog/FOLDER_ID", files::hasDirectoryId, false);
    return new MemberFacts(config, place, vote, sync, rollbacks);
  }

  private StoredData stored(StoredFormat format) {
    // its content is not shown, but it is damage if it is unreadable
    noting("local", () -> check("local", Damage.Kind.LOCAL_STORE), null);
    if (format != null && ServerOptions.MEMORY.equals(format.engine())) {
      return null;
    }
    return noting(
        "base",
        () -> {
          check("base", Damage.Kind.STORE);
          return StoredData.read(RocksStableStore.openReadOnly(directory.resolve("base")));
        },
        null);
  }

  /** Opens a store, and reads all of it if {@code verify} is set. */
  private OpTime check(String part, Damage.Kind kind) throws IOException {
    try (RocksStableStore base = RocksStableStore.openReadOnly(directory.resolve(part))) {
      checkTables(base, part, kind);
      return base.flushed();
    }
  }

  /** Unless all are requested: those that the node has found damaged, and some others. */
  private void checkTables(RocksStableStore store, String part, Damage.Kind kind)
      throws IOException {
    Set<ScrubPass.FileName> suspects = scrubs.suspects();
    for (StoreFile file : store.files()) {
      // the other files were read when the store was opened, and a crash may have torn their ends
      if (!file.name().endsWith(".sst")) {
        continue;
      }
      if (!verify
          && tableBytes + file.bytes() > MAX_TABLE_BYTES
          && !suspects.contains(new ScrubPass.FileName(kind, file.name()))) {
        storesRead = false;
        continue;
      }
      tableBytes += file.bytes();
      try {
        file.verify();
      } catch (DamagedFileException damaged) {
        problems.add(new Problem(part + "/" + file.name(), damaged.reason()));
      }
    }
  }

  private <T> T noting(String file, Reading<T> reading, T otherwise) {
    try {
      return reading.read();
    } catch (IOException | IllegalStateException damaged) {
      problems.add(new Problem(file, String.valueOf(damaged.getMessage())));
      return otherwise;
    }
  }

  private Map<String, Long> diskUse() throws IOException {
    Map<String, Long> use = new LinkedHashMap<>();
    for (String part : PARTS) {
      if (Files.exists(directory.resolve(part))) {
        use.put(part, bytes(directory.resolve(part)));
      }
    }
    return use;
  }

  private static long bytes(Path part) throws IOException {
    try (Stream<Path> files = Files.walk(part)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    } catch (UncheckedIOException hidden) {
      throw hidden.getCause();
    }
  }

  @Override
  public void close() throws IOException {
    oplogDisk.close();
  }
}
