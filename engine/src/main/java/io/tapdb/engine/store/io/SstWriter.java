// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.rocksdb.CompressionType;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/** Writes sorted entries into SST files; the caller decides where a file ends. */
final class SstWriter implements AutoCloseable {
  private static final int BUFFER_BYTES = 16 << 10;

  /** RocksDB writes a file in such pieces. All but the last stay in the page cache. */
  private static final long PIECE_BYTES = 256 << 10;

  /** RocksDB reads entries off the heap in place, whereas it would copy an array first. */
  private final ByteBuffer keyBuffer = ByteBuffer.allocateDirect(BUFFER_BYTES);

  private final ByteBuffer valueBuffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private final RocksOptions settings;
  private final Supplier<String> names;
  private final List<String> written;
  private final EnvOptions environment = new EnvOptions().setWritableFileMaxBufferSize(PIECE_BYTES);
  private SstFileWriter writer;
  private KeptPages pages;

  /** The options of a file of new records, while one is written. */
  private Options ofNewRecords;

  private boolean lastHasShrunk;
  private long bytes;
  private long earlierBytes;

  /**
   * Prepares to write.
   *
   * @param names returns the path of each new file
   * @param written receives the paths of the files that were begun
   */
  SstWriter(RocksOptions settings, Supplier<String> names, List<String> written) {
    this.settings = settings;
    this.names = names;
    this.written = written;
  }

  /** The size of the current file before compression. */
  long bytes() {
    return bytes;
  }

  /** The size of all files before compression. */
  long totalBytes() {
    return earlierBytes + bytes;
  }

  /** How many files were begun. */
  int count() {
    return written.size();
  }

  /** A null value removes the key. */
  void put(byte[] key, byte[] value) throws RocksDBException {
    if (writer == null) {
      String name = names.get();
      written.add(name);
      writer =
          new SstFileWriter(environment, ofNewRecords == null ? settings.options() : ofNewRecords);
      pages = new KeptPages(Path.of(name));
      writer.open(name);
    }
    if (value == null) {
      writer.delete(key);
    } else if (key.length > BUFFER_BYTES || value.length > BUFFER_BYTES) {
      writer.put(key, value);
    } else {
      writer.put(keyBuffer.clear().put(key).flip(), valueBuffer.clear().put(value).flip());
    }
    long before = bytes;
    bytes += key.length + (value == null ? 0 : value.length);
    if (bytes / PIECE_BYTES > before / PIECE_BYTES) {
      pages.extend();
    }
  }

  /** Ends and fsyncs the current file, if there is one; the next entry begins another. */
  void endFile() throws RocksDBException {
    if (writer != null) {
      if (bytes > PIECE_BYTES) {
        pages.extend();
      }
      writer.finish();
      lastHasShrunk = writer.fileSize() <= bytes - bytes / 8;
      closeFile();
      earlierBytes += bytes;
      bytes = 0;
    }
  }

  /** Whether compression has saved an eighth of the file that was ended last. */
  boolean lastHasShrunk() {
    return lastHasShrunk;
  }

  /**
   * Says between two files that the next has only new records. It gets no Bloom filter, since
   * hardly a key that is sought in its range is missing.
   */
  void expectNewRecords(boolean compress) {
    ofNewRecords = new Options(settings.unfiltered());
    if (!compress) {
      ofNewRecords.setCompressionType(CompressionType.NO_COMPRESSION);
    }
  }

  private void closeFile() {
    if (writer != null) {
      writer.close();
      writer = null;
      pages.close();
    }
    if (ofNewRecords != null) {
      ofNewRecords.close();
      ofNewRecords = null;
    }
  }

  @Override
  public void close() {
    closeFile();
    environment.close();
  }
}
