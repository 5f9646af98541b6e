// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.log;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.replica.port.AuditTrail;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The audit log as JSON lines, in a file that only its owner can read or on standard output.
 *
 * <p>Each line is handed to the operating system at once, and synced within a second.
 */
final class AuditFile implements AuditTrail {
  private static final DateTimeFormatter ROTATED =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss.SSS", Locale.ROOT);

  private final Path path;
  private final Doc filter;
  private final Rotation rotation;

  /** A stream, because a channel is closed for good when a thread that writes is interrupted. */
  private FileOutputStream file;

  private boolean isSyncPending;
  private IOException syncFailure;

  private AuditFile(Path path, Doc filter, Rotation rotation, FileOutputStream file) {
    this.rotation = rotation;
    this.path = path;
    this.filter = filter;
    this.file = file;
  }

  /**
   * Opens the log.
   *
   * @param path the file to append to, or null for standard output
   * @throws IOException if the file cannot be written
   */
  static AuditFile open(Path path, Doc filter, Rotation rotation) throws IOException {
    try {
      return new AuditFile(path, filter, rotation, path == null ? null : create(path));
    } catch (IOException refused) {
      throw new IOException(
          "the audit log "
              + path
              + " cannot be written: no such directory, not a file or not permitted",
          refused);
    }
  }

  private static FileOutputStream create(Path path) throws IOException {
    Rotation.create(path);
    return new FileOutputStream(path.toFile(), true);
  }

  @Override
  public Doc filter() {
    return filter;
  }

  @Override
  public void append(Doc event) throws IOException {
    byte[] line = (Json.write(event) + "\n").getBytes(StandardCharsets.UTF_8);
    if (path != null) {
      write(line);
      return;
    }
    System.out.writeBytes(line);
    if (System.out.checkError()) {
      throw new IOException("standard output is closed");
    }
  }

  private synchronized void write(byte[] line) throws IOException {
    if (syncFailure != null) {
      throw syncFailure;
    }
    file.write(line);
    if (!isSyncPending && Files.isRegularFile(path)) {
      isSyncPending = true;
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(this::sync);
    }
  }

  /** Puts the lines on disk, without delaying new ones; a failure shows at the next line. */
  void sync() {
    FileOutputStream synced;
    synchronized (this) {
      synced = isSyncPending ? file : null;
      isSyncPending = false;
    }
    try {
      if (synced != null) {
        synced.getFD().sync();
      }
    } catch (IOException failed) {
      synchronized (this) {
        // a file that was rotated meanwhile has been synced and closed
        syncFailure = synced == file ? failed : syncFailure;
      }
    }
  }

  @Override
  public synchronized void rotate() throws IOException {
    if (path != null) {
      rotation.rotate(path, ROTATED, this::reopen);
    }
  }

  private void reopen() throws IOException {
    FileOutputStream old = file;
    old.getFD().sync();
    file = create(path);
    old.close();
  }
}
