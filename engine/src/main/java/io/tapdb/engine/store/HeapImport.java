// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.oplog.OpTime;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A copy on the heap for a stable store on the heap. */
final class HeapImport implements StableStoreImport {
  /** Keeps what has been copied, and installs it at the end. */
  interface Target {
    byte[] present();

    void present(byte[] bytes) throws IOException;

    void replace(EntriesFile.Reader entries);
  }

  private final Target target;
  private boolean closed;

  HeapImport(Target target) {
    this.target = target;
  }

  @Override
  public List<String> formats() {
    return List.of(EntriesFile.FORMAT);
  }

  @Override
  public synchronized Map<String, Long> files() {
    long length = target.present().length;
    return length == 0 ? Map.of() : Map.of(EntriesFile.NAME, length);
  }

  @Override
  public synchronized int read(String name, long offset, byte[] into, int from, int length)
      throws IOException {
    check(name);
    byte[] bytes = target.present();
    int count = Math.clamp(bytes.length - offset, 0, length);
    System.arraycopy(bytes, (int) Math.min(offset, bytes.length), into, from, count);
    return count;
  }

  @Override
  public synchronized void keep(String name, long bytes) throws IOException {
    target.present(Arrays.copyOf(target.present(), (int) bytes));
  }

  private void check(String name) throws IOException {
    if (closed || !name.equals(EntriesFile.NAME)) {
      throw new IOException("the copy has no file '" + name + "'");
    }
  }

  @Override
  public synchronized void write(String name, long offset, byte[] from, int at, int length)
      throws IOException {
    check(name);
    byte[] before = target.present();
    byte[] bytes = Arrays.copyOf(before, Math.max(before.length, (int) offset + length));
    System.arraycopy(from, at, bytes, (int) offset, length);
    target.present(bytes);
  }

  @Override
  public synchronized CompletableFuture<Void> verify(String name) throws IOException {
    check(name);
    return FileChecksums.verified(name, target.present());
  }

  @Override
  public synchronized void finish(String format, OpTime at) throws IOException {
    if (!format.equals(EntriesFile.FORMAT)) {
      throw new IOException("a store on the heap cannot be copied from '" + format + "'");
    }
    EntriesFile.Reader reader = new EntriesFile.Reader(new ByteArrayInputStream(target.present()));
    if (!reader.at().equals(at)) {
      throw new IOException("the copied data end at " + reader.at() + ", not at " + at);
    }
    try {
      target.replace(reader);
    } catch (UncheckedIOException failure) {
      throw failure.getCause();
    }
    close();
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    target.present(new byte[0]);
  }
}
