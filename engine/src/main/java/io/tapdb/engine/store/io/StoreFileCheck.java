// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.DamagedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/**
 * Compares one file of a store with the checksums that were made when it was written. It needs no
 * open store, and leaves the caches of one alone. Thread-safe.
 */
public final class StoreFileCheck {
  private static final long CACHE_BYTES = 1 << 20;

  /** The column family of a table file that was written outside of RocksDB, to be ingested. */
  private static final int NO_FAMILY = Integer.MAX_VALUE;

  private static final String SEQUENCE_FIELD = "external_sst_file.global_seqno";

  /** More than the properties of a table file and what follows them. */
  private static final int TAIL_BYTES = 8 << 10;

  private StoreFileCheck() {}

  /**
   * Reads the whole file.
   *
   * @throws DamagedFileException if it is damaged or missing
   * @throws IOException if it cannot be read for another reason
   */
  public static void verify(Path file) throws IOException {
    String name = file.getFileName().toString();
    if (Files.notExists(file)) {
      throw new DamagedFileException(name, "it is missing");
    }
    if (name.endsWith(".sst")) {
      verifyTable(file, name);
    }
  }

  /**
   * RocksDB's verification skips the partitions of the filter, but opening a file reads them if
   * there is a filter policy and a cache. The cache is new, since one would answer for the file.
   */
  private static void verifyTable(Path file, String name) throws IOException {
    RocksDB.loadLibrary();
    try (LRUCache cache = new LRUCache(CACHE_BYTES, 0);
        BloomFilter filter = new BloomFilter();
        Options options =
            new Options()
                .setTableFormatConfig(
                    new BlockBasedTableConfig().setBlockCache(cache).setFilterPolicy(filter));
        SstFileReader reader = new SstFileReader(options)) {
      reader.open(file.toString());
      reader.verifyChecksum();
      if (reader.getTableProperties().getColumnFamilyId() == NO_FAMILY) {
        verifySequenceField(file, name);
      }
    } catch (RocksDBException failure) {
      if (!isDamage(failure)) {
        throw RocksKeys.toIoException(failure);
      }
      throw new DamagedFileException(
          name, String.valueOf(failure.getMessage()).replace(file.toString(), name));
    }
  }

  /**
   * The checksums of an ingested file leave out one property, which RocksDB once changed in place.
   * It is always written as zero, and a store refuses the file if it is not.
   */
  private static void verifySequenceField(Path file, String name) throws IOException {
    byte[] tail = new byte[TAIL_BYTES];
    StoreDirectories.read(file, Math.max(0, Files.size(file) - TAIL_BYTES), ByteBuffer.wrap(tail));
    int at = new String(tail, StandardCharsets.ISO_8859_1).lastIndexOf(SEQUENCE_FIELD);
    if (at >= 0 && ByteBuffer.wrap(tail).getLong(at + SEQUENCE_FIELD.length()) != 0) {
      throw new DamagedFileException(name, "its sequence number is not zero");
    }
  }

  /** Of the errors of the operating system, only that of the medium says something of the file. */
  private static boolean isDamage(RocksDBException failure) {
    Status status = failure.getStatus();
    return status == null
        || status.getCode() != Status.Code.IOError
        || String.valueOf(failure.getMessage()).contains("Input/output error");
  }
}
