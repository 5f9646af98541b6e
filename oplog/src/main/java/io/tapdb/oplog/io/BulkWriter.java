// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Writes large files that are not read soon, such as those of a backup. A large piece goes to the
 * disk by direct I/O, on another thread, while the caller gets the next one. So the disk works from
 * the start, the final fsync is short, and the page cache keeps the data of running nodes. Where
 * the file system refuses direct I/O, the page cache is used.
 *
 * <p>Pieces are written in order. Once one has failed in the background, all later calls fail.
 * Nothing is synced. Not thread-safe.
 */
public final class BulkWriter {
  static final int PIECE_BYTES = 4 << 20;

  /** Direct I/O needs multiples of the file system's block size; this is one of all usual sizes. */
  private static final int ALIGNMENT = 64 << 10;

  private static final int LEAST_DIRECT_BYTES = 256 << 10;

  private static final Executor THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("bulk-writer-", 1).factory());

  private OpenOption direct = directOption().orElse(null);
  private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);
  private ByteBuffer free;
  private ByteBuffer busy;

  /** The option is not part of the standard API. */
  private static Optional<OpenOption> directOption() {
    try {
      return Arrays.stream(Class.forName("com.sun.nio.file.ExtendedOpenOption").getEnumConstants())
          .filter(option -> option.toString().equals("DIRECT"))
          .map(OpenOption.class::cast)
          .findAny();
    } catch (ClassNotFoundException missing) {
      return Optional.empty();
    }
  }

  /** Writes a part of a file, which is created if it is missing. The array is free afterwards. */
  public void write(Path file, long offset, byte[] bytes, int from, int length) throws IOException {
    int done = 0;
    while (offset % ALIGNMENT == 0 && length - done >= LEAST_DIRECT_BYTES) {
      int piece = Math.min(PIECE_BYTES, length - done);
      begin(file, offset + done, ByteBuffer.wrap(bytes, from + done, piece));
      done += piece;
    }
    if (done < length || length == 0) {
      await();
      ByteBuffer rest = ByteBuffer.wrap(bytes, from + done, length - done);
      put(file, offset + done, rest, StandardOpenOption.WRITE);
    }
  }

  private void begin(Path file, long offset, ByteBuffer piece) throws IOException {
    if (free == null) {
      free = ByteBuffer.allocateDirect(PIECE_BYTES + ALIGNMENT).alignedSlice(ALIGNMENT);
    }
    ByteBuffer filled = free.clear().put(piece).flip();
    await();
    free = busy;
    busy = filled;
    writing = CompletableFuture.runAsync(() -> putLarge(file, offset, filled), THREADS);
  }

  private void putLarge(Path file, long offset, ByteBuffer piece) {
    if (direct != null) {
      try {
        int aligned = piece.limit() / ALIGNMENT * ALIGNMENT;
        put(file, offset, piece.slice(0, aligned), direct);
        piece.position(aligned);
      } catch (IOException | UnsupportedOperationException refused) {
        // if the disk is at fault, the ordinary write or its fsync fails too
        direct = null;
      }
    }
    try {
      if (piece.hasRemaining()) {
        put(file, offset + piece.position(), piece, StandardOpenOption.WRITE);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static void put(Path file, long offset, ByteBuffer piece, OpenOption way)
      throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, way)) {
      for (long at = offset; piece.hasRemaining(); ) {
        at += channel.write(piece, at);
      }
    }
  }

  /**
   * Completes when the files have all pieces so far; with an {@link UncheckedIOException} if not.
   */
  public CompletableFuture<Void> written() {
    return writing.copy();
  }

  /** Waits until the files have all pieces. */
  public void await() throws IOException {
    try {
      writing.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof UncheckedIOException unwritten
          ? unwritten.getCause()
          : new IOException(failed.getCause());
    }
  }

  /** Waits until nothing is written any more, whatever the outcome; before files are deleted. */
  public void awaitQuietly() {
    writing.exceptionally(failed -> null).join();
  }
}
