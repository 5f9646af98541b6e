// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import static io.tapdb.document.TimestampOrder.isAfter;

import io.tapdb.engine.store.Checkpoint;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The last commits of all search indexes, for a copy or a backup. They fit any earlier checkpoint
 * of the stable store, because that still has the {@link ChangeRows} which follow them. They can be
 * used once its data have reached {@link #at}.
 *
 * <p>No flaw of these files fails a copy. An index that cannot be pinned is left out. A part that
 * cannot be read is sent as zeros, so the recipient refuses that index like any that is damaged.
 */
public final class SearchCheckpoint implements Checkpoint {
  private record Pinned(PinnedCommit commit, FileInfo file) {}

  private final long id;
  private final OpTime at;
  private final List<PinnedCommit> commits = new ArrayList<>();

  /** By their {@link SearchFileName}. */
  private final Map<String, Pinned> files = new TreeMap<>();

  private volatile boolean closed;

  /**
   * Pins the commits.
   *
   * @param suspect is told the indexes that cannot be read
   */
  SearchCheckpoint(long id, Shared shared, Consumer<String> suspect) {
    this.id = id;
    for (String index : shared.files().listed()) {
      try {
        pin(index, shared);
      } catch (IOException unreadable) {
        suspect.accept(index);
      }
    }
    this.at = shared.store().maintenance().stable();
  }

  private void pin(String index, Shared shared) throws IOException {
    PinnedCommit commit = shared.files().pin(index);
    if (commit == null) {
      return;
    }
    commits.add(commit);
    // after a restart, the files know of more that is stable than the store does
    if (isAfter(Watermarks.in(commit.note()).newest(), shared.stable())) {
      return;
    }
    Map<String, Pinned> named = new TreeMap<>();
    byte[] checksum = new byte[Integer.BYTES];
    for (FileInfo file : commit.files()) {
      commit.read(file.name(), file.length() - checksum.length, checksum, 0, checksum.length);
      SearchFileName name =
          new SearchFileName(index, file.name(), ByteBuffer.wrap(checksum).getInt());
      named.put(name.toString(), new Pinned(commit, file));
    }
    // an operator may have left a directory of any name there
    if (named.keySet().stream().allMatch(name -> SearchFileName.isOf(name, index))) {
      files.putAll(named);
    }
  }

  @Override
  public long id() {
    return id;
  }

  @Override
  public OpTime at() {
    return at;
  }

  @Override
  public String format() {
    return "lucene";
  }

  @Override
  public List<FileInfo> files() {
    List<FileInfo> all = new ArrayList<>();
    files.forEach((name, pinned) -> all.add(new FileInfo(name, pinned.file().length())));
    return all;
  }

  @Override
  public int read(String name, long offset, byte[] into, int from, int length) throws IOException {
    Pinned pinned = files.get(name);
    if (pinned == null || closed) {
      throw new IOException("the checkpoint has no file '" + name + "'");
    }
    int count = Math.clamp(pinned.file().length() - offset, 0, length);
    try {
      pinned.commit().read(pinned.file().name(), offset, into, from, count);
    } catch (IOException unreadable) {
      Arrays.fill(into, from, from + count, (byte) 0);
    }
    return count;
  }

  public boolean isClosed() {
    return closed;
  }

  @Override
  public synchronized void close() {
    closed = true;
    commits.forEach(PinnedCommit::close);
    commits.clear();
  }
}
