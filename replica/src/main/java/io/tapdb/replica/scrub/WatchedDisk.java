// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.scrub;

import io.tapdb.oplog.DiskErrors;
import io.tapdb.oplog.LogDisk;
import io.tapdb.oplog.LogFile;
import io.tapdb.oplog.TwinFile;
import io.tapdb.replica.data.MemberFiles;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The oplog's disk, with a memory of what the {@link MemberFiles#NAMES small files} should hold. A
 * checksum alone cannot tell that a file is gone, or that the disk has lost its last change.
 * Thread-safe.
 */
public final class WatchedDisk implements LogDisk {
  private static final List<String> WATCHED =
      MemberFiles.NAMES.stream().flatMap(name -> Stream.of(name, TwinFile.twinOf(name))).toList();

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
    for (String name : WATCHED) {
      byte[] bytes = disk.read(name);
      // a wrong read must not become what the file should hold
      if (bytes != null && MemberFiles.isSound(bytes)) {
        watched.known.put(name, new Content(bytes));
      }
    }
    return watched;
  }

  /** What is wrong with a small file or its twin; empty also if it was changed meanwhile. */
  Optional<String> damageOf(String name) throws IOException {
    Optional<String> own = damageOfOne(name);
    return own.isPresent()
        ? own
        : damageOfOne(TwinFile.twinOf(name)).map(why -> "its twin: " + why);
  }

  private Optional<String> damageOfOne(String name) throws IOException {
    Content expected = known.get(name);
    if (expected == null) {
      return Optional.empty();
    }
    return difference(name, expected.bytes).filter(found -> expected.equals(known.get(name)));
  }

  /** Writes a small file and its twin again as they should be. */
  synchronized void rewrite(String name) throws IOException {
    for (String each : List.of(name, TwinFile.twinOf(name))) {
      Content expected = known.get(each);
      if (expected != null) {
        replace(each, expected.bytes);
      }
    }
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
  public synchronized void replace(String name, byte[] content) throws IOException {
    known.remove(name);
    disk.replace(name, content);
    if (WATCHED.contains(name)) {
      known.put(name, new Content(content.clone()));
    }
  }

  @Override
  public synchronized void delete(String name) throws IOException {
    known.remove(name);
    disk.delete(name);
  }

  @Override
  public void retire(String name, LogFile file) throws IOException {
    disk.retire(name, file);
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
