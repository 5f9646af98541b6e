// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Writes large files that are not read soon, such as those of a backup. A large piece goes to the
 * disk by direct I/O, on another thread, while the caller gets the next ones. So the disk works
 * from the start, the final fsync is short, and the page cache keeps the data of running nodes.
 * Where the file system refuses direct I/O, the page cache is used.
 *
 * <p>Pieces are written in order. Once one has failed in the background, all later calls fail.
 * Nothing is synced. Not thread-safe.
 */
public final class BulkWriter {
  static final int PIECE_BYTES = 4 << 20;

  /** Enough for the disk to go on while the caller is held up for a moment. */
  private static final int MAX_PIECES = 4;

  /** Direct I/O needs multiples of the file system's block size; this is one of all usual sizes. */
  private static final int ALIGNMENT = 64 << 10;

  private static final int MIN_DIRECT_BYTES = 256 << 10;

  private static final Executor THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("bulk-writer-", 1).factory());

  private final Deque<Piece> pieces = new ArrayDeque<>();
  private OpenOption direct = directOption().orElse(null);
  private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);

  /** A buffer, which is free again once its content is written. */
  private record Piece(ByteBuffer buffer, CompletableFuture<Void> written) {}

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

  /**
   * Writes a part of a file. Only the part at offset 0 creates it, so a file that is deleted midway
   * does not come back with a hole. The array is free afterwards.
   */
  public void write(Path file, long offset, byte[] bytes, int from, int length) throws IOException {
    if (writing.isDone()) {
      await();
      if (length < MIN_DIRECT_BYTES) {
        put(file, offset, ByteBuffer.wrap(bytes, from, length), StandardOpenOption.WRITE);
        return;
      }
    }
    int done = 0;
    do {
      int piece = Math.min(PIECE_BYTES, length - done);
      enqueue(file, offset + done, freeBuffer().put(bytes, from + done, piece).flip());
      done += piece;
    } while (done < length);
  }

  private ByteBuffer freeBuffer() throws IOException {
    if (pieces.isEmpty() || (pieces.size() < MAX_PIECES && !pieces.element().written().isDone())) {
      return ByteBuffer.allocateDirect(PIECE_BYTES + ALIGNMENT).alignedSlice(ALIGNMENT);
    }
    await(pieces.element().written());
    return pieces.remove().buffer().clear();
  }

  private void enqueue(Path file, long offset, ByteBuffer piece) {
    writing = writing.thenRunAsync(() -> putBehind(file, offset, piece), THREADS);
    pieces.add(new Piece(piece, writing));
  }

  private void putBehind(Path file, long offset, ByteBuffer piece) {
    boolean large = offset % ALIGNMENT == 0 && piece.limit() >= MIN_DIRECT_BYTES;
    if (direct != null && large) {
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
      if (piece.hasRemaining() || !large) {
        put(file, offset + piece.position(), piece, StandardOpenOption.WRITE);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static void put(Path file, long offset, ByteBuffer piece, OpenOption way)
      throws IOException {
    OpenOption opening = offset == 0 ? StandardOpenOption.CREATE : StandardOpenOption.WRITE;
    try (FileChannel channel = FileChannel.open(file, opening, StandardOpenOption.WRITE, way)) {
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
    await(writing);
  }

  private static void await(CompletableFuture<Void> written) throws IOException {
    try {
      written.join();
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
