// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.lucene.index.MergeScheduler;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.store.AlreadyClosedException;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FilterDirectory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.store.NoLockFactory;

/**
 * Directories on the heap, for simulations and tests. They outlive the nodes that open them, and
 * whoever refreshes an index also merges it.
 */
public final class HeapDirectories implements Directories {
  private final Map<String, Directory> directories = new TreeMap<>();
  private volatile boolean full;

  @Override
  public synchronized Directory open(String name) {
    Directory kept =
        directories.computeIfAbsent(name, any -> new ByteBuffersDirectory(NoLockFactory.INSTANCE));
    return new Opened(kept);
  }

  /** Like a directory on disk, it refuses calls once it is closed, and its files stay. */
  private final class Opened extends FilterDirectory {
    private volatile boolean closed;

    Opened(Directory kept) {
      super(kept);
    }

    @Override
    public IndexOutput createOutput(String file, IOContext context) throws IOException {
      ensureOpen();
      if (full) {
        throw new IOException("No space left on device");
      }
      return super.createOutput(file, context);
    }

    @Override
    public IndexInput openInput(String file, IOContext context) throws IOException {
      ensureOpen();
      return super.openInput(file, context);
    }

    @Override
    public long fileLength(String file) throws IOException {
      ensureOpen();
      return super.fileLength(file);
    }

    @Override
    protected void ensureOpen() {
      if (closed) {
        throw new AlreadyClosedException("this Directory is closed");
      }
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  @Override
  public synchronized boolean has(String name) {
    return directories.containsKey(name);
  }

  @Override
  public synchronized Set<String> names() {
    return new TreeSet<>(directories.keySet());
  }

  @Override
  public synchronized void delete(String name) {
    directories.remove(name);
  }

  @Override
  public synchronized void rename(String from, String to) throws IOException {
    if (!has(from)) {
      throw new NoSuchFileException(from);
    }
    directories.put(to, directories.remove(from));
  }

  @Override
  public MergeScheduler scheduler() {
    return new SerialMergeScheduler();
  }

  /** Flips a bit in the largest file of an index; readers that have it open do not notice. */
  public void rot(String name) throws IOException {
    Directory files = open(name);
    String largest = files.listAll()[0];
    for (String file : files.listAll()) {
      largest = files.fileLength(file) > files.fileLength(largest) ? file : largest;
    }
    byte[] bytes = new byte[(int) files.fileLength(largest)];
    try (IndexInput in = files.openInput(largest, IOContext.READONCE)) {
      in.readBytes(bytes, 0, bytes.length);
    }
    bytes[bytes.length / 2] = (byte) (bytes[bytes.length / 2] ^ 1);
    files.deleteFile(largest);
    try (IndexOutput out = files.createOutput(largest, IOContext.DEFAULT)) {
      out.writeBytes(bytes, bytes.length);
    }
  }

  /** Sets whether new files are refused, as by a full disk. */
  public void full(boolean isFull) {
    full = isFull;
  }
}
