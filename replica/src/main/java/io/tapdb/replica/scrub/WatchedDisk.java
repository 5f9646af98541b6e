// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.scrub;

import io.tapdb.oplog.DiskErrors;
import io.tapdb.oplog.LogDisk;
import io.tapdb.oplog.LogFile;
import io.tapdb.replica.data.MemberFiles;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The oplog's disk, with a memory of what the {@link MemberFiles#NAMES small files} should hold. A
 * checksum alone cannot tell that a file is gone, or that the disk has lost its last change.
 * Thread-safe.
 */
public final class WatchedDisk implements LogDisk {
  private final LogDisk disk;

  /** Has no entry for a file that does not exist, is being changed, or could not be changed. */
  private final Map<String, Content> known = new ConcurrentHashMap<>();

  /** Equal only to itself, so that a change back to the same bytes is noticed. */
  private static final class Content {
    final byte[] bytes;

    Content(byte[] bytes) {
      this.bytes = bytes;
    }
  }

  private WatchedDisk(LogDisk disk) {
    this.disk = disk;
  }

  /** Begins to watch a disk that nobody writes to yet, unless it is watched already. */
  public static WatchedDisk of(LogDisk disk) throws IOException {
    if (disk instanceof WatchedDisk already) {
      return already;
    }
    WatchedDisk watched = new WatchedDisk(disk);
    for (String name : MemberFiles.NAMES) {
      byte[] bytes = disk.read(name);
      if (bytes != null) {
        watched.known.put(name, new Content(bytes));
      }
    }
    return watched;
  }

  /** What is wrong with a small file; empty also if it was changed meanwhile. */
  Optional<String> damageOf(String name) throws IOException {
    Content expected = known.get(name);
    if (expected == null) {
      return Optional.empty();
    }
    return difference(name, expected.bytes).filter(found -> expected.equals(known.get(name)));
  }

  private Optional<String> difference(String name, byte[] expected) throws IOException {
    byte[] found;
    try {
      found = disk.readUncached(name);
    } catch (IOException failed) {
      if (!DiskErrors.isOfMedium(failed)) {
        throw failed;
      }
      return Optional.of(failed.getMessage());
    }
    if (found == null) {
      return Optional.of("it is missing");
    }
    if (!MemberFiles.isSound(found)) {
      return Optional.of("its checksum is wrong");
    }
    return Arrays.equals(found, expected)
        ? Optional.empty()
        : Optional.of("it does not hold what was last written");
  }

  @Override
  public void replace(String name, byte[] content) throws IOException {
    known.remove(name);
    disk.replace(name, content);
    if (MemberFiles.NAMES.contains(name)) {
      known.put(name, new Content(content.clone()));
    }
  }

  @Override
  public void delete(String name) throws IOException {
    known.remove(name);
    disk.delete(name);
  }

  @Override
  public List<String> list() throws IOException {
    return disk.list();
  }

  @Override
  public LogFile create(String name, long size) throws IOException {
    return disk.create(name, size);
  }

  @Override
  public LogFile open(String name) throws IOException {
    return disk.open(name);
  }

  @Override
  public LogFile openUncached(String name) throws IOException {
    return disk.openUncached(name);
  }

  @Override
  public byte[] read(String name) throws IOException {
    return disk.read(name);
  }

  @Override
  public byte[] readUncached(String name) throws IOException {
    return disk.readUncached(name);
  }

  @Override
  public void force() throws IOException {
    disk.force();
  }

  @Override
  public long usableBytes() throws IOException {
    return disk.usableBytes();
  }
}
