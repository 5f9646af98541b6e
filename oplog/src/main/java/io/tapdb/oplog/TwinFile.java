// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;
import java.util.Arrays;
import java.util.function.Predicate;

/**
 * A small file that is stored twice, because no other member knows its content.
 *
 * <p>The twin is written last and deleted first, and a change counts only when both have it. So
 * whichever of the two is sound has every change that was ever relied on.
 *
 * @param isSound whether a content agrees with its checksum
 */
public record TwinFile(LogDisk disk, String name, Predicate<byte[]> isSound) {
  /**
   * Releases up to 0.7.0 change and delete a small file without its twin. But they delete all files
   * with this ending when they start, so no outdated twin awaits the next upgrade.
   */
  private static final String SUFFIX = ".twin.log.new";

  /** The name of the twin of that file. */
  public static String twinOf(String name) {
    return name + SUFFIX;
  }

  /** Whether that is the name of a twin. */
  public static boolean isTwin(String name) {
    return name.endsWith(SUFFIX);
  }

  /** The content, which is damaged only if neither file is sound; null if both are missing. */
  public byte[] read() throws IOException {
    byte[] first = disk.read(name);
    if (first != null && isSound.test(first)) {
      return first;
    }
    byte[] twin = disk.read(twinOf(name));
    return twin == null ? first : twin;
  }

  /** Replaces the content, durably. */
  public void replace(byte[] content) throws IOException {
    disk.replace(name, content);
    replaceTwin(content);
  }

  private void replaceTwin(byte[] content) throws IOException {
    try {
      disk.replace(twinOf(name), content);
    } catch (DiskFullException full) {
      // no twin is better than an outdated one
      disk.delete(twinOf(name));
    }
  }

  public void delete() throws IOException {
    disk.delete(twinOf(name));
    disk.delete(name);
  }

  /**
   * Makes both files equal to the sound one, if there is one.
   *
   * @return whether the first was damaged or missing
   */
  public boolean mend() throws IOException {
    byte[] content = read();
    if (content == null || !isSound.test(content)) {
      return false;
    }
    boolean damaged = !Arrays.equals(content, disk.read(name));
    if (damaged) {
      disk.replace(name, content);
    } else if (!Arrays.equals(content, disk.read(twinOf(name)))) {
      replaceTwin(content);
    }
    return damaged;
  }
}
