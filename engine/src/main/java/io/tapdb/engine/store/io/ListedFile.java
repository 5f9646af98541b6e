// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.engine.store.FileChecksums;
import io.tapdb.engine.store.StoreFile;
import io.tapdb.oplog.DiskErrors;
import io.tapdb.oplog.io.UncachedFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * A file that an open RocksDB has needed.
 *
 * @param manifestBytes how much of the manifest had been written then
 */
record ListedFile(Path directory, String name, long manifestBytes) implements StoreFile {
  private static final String CURRENT = "CURRENT";
  private static final Pattern WRITE_AHEAD_LOG = Pattern.compile("\\d+\\.log");

  /** All but the file of options, which is never read. */
  static List<StoreFile> all(RocksDB db, Path directory) throws IOException {
    RocksDB.LiveFiles live;
    try {
      live = db.getLiveFiles(false);
    } catch (RocksDBException failure) {
      throw RocksKeys.toIoException(failure);
    }
    Stream<String> names =
        live.files.stream()
            .map(name -> name.substring(1))
            .filter(name -> !name.startsWith("OPTIONS"));
    return Stream.concat(names, newestLog(directory).stream())
        .<StoreFile>map(name -> new ListedFile(directory, name, live.manifestFileSize))
        .toList();
  }

  /** Older ones are about to be deleted, and a crash may have left anything in them. */
  private static Optional<String> newestLog(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(WRITE_AHEAD_LOG.asMatchPredicate())
          .max(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
    }
  }

  @Override
  public long bytes() {
    return directory.resolve(name).toFile().length();
  }

  @Override
  public void verify() throws IOException {
    Path path = directory.resolve(name);
    if (name.endsWith(".sst")) {
      StoreFileCheck.verifyUncached(path);
      return;
    }
    try (UncachedFile file = UncachedFile.open(path)) {
      if (name.equals(CURRENT)) {
        verifyCurrent(file);
      } else if (name.endsWith(".log")) {
        FileChecksums.verifyUnfinishedLog(name, file.stream(), file.size());
      } else {
        FileChecksums.verify(name, file.stream(), manifestBytes);
      }
    } catch (NoSuchFileException missing) {
      throw new DamagedFileException(name, "it is missing");
    } catch (IOException failed) {
      throw DiskErrors.isOfMedium(failed)
          ? new DamagedFileException(name, failed.getMessage())
          : failed;
    }
  }

  /** RocksDB may go over to another manifest at any moment, and deletes the old one afterwards. */
  private void verifyCurrent(UncachedFile file) throws IOException {
    byte[] content = file.stream().readAllBytes();
    FileChecksums.verify(name, new ByteArrayInputStream(content), content.length);
    String manifest = new String(content, StandardCharsets.US_ASCII).strip();
    if (Files.notExists(directory.resolve(manifest))
        && Arrays.equals(content, UncachedFile.readAll(directory.resolve(name)))) {
      throw new DamagedFileException(name, "it names " + manifest + ", which does not exist");
    }
  }
}
