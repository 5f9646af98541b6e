// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Set;

/**
 * How a log file is rotated. No line is lost: until the new file is open, they go to the old one.
 */
public enum Rotation {
  /** The node renames the file to a name with the time. */
  RENAME,
  /** Another program has renamed the file. */
  REOPEN;

  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rw-------");

  /** A step of a rotation. */
  interface Step {
    void run() throws IOException;
  }

  /** Creates a log file that only its owner can read, unless there is one. */
  static void create(Path file) throws IOException {
    if (!Files.exists(file) && !Files.isSymbolicLink(file)) {
      Files.createDirectories(file.toAbsolutePath().getParent());
      Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    }
  }

  /**
   * Rotates a file; a device or a pipe is left alone.
   *
   * @param suffix the format of the time in the name of a renamed file
   * @param reopen lets the log append to the file that has the name now
   */
  void rotate(Path file, DateTimeFormatter suffix, Step reopen) throws IOException {
    boolean exists = Files.exists(file);
    if (exists && !Files.isRegularFile(file)) {
      return;
    }
    if (this == REOPEN || !exists) {
      create(file);
      reopen.run();
      return;
    }
    Path aside = Files.move(file, freeName(file, suffix));
    try {
      create(file);
      keepPermissions(aside, file);
      reopen.run();
    } catch (IOException refused) {
      Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
      throw refused;
    }
  }

  /** A log collector that could read the old file can read the new one. */
  private static void keepPermissions(Path from, Path to) throws IOException {
    Set<PosixFilePermission> wanted = Files.getPosixFilePermissions(from);
    if (!wanted.equals(Files.getPosixFilePermissions(to))) {
      Files.setPosixFilePermissions(to, wanted);
    }
  }

  private static Path freeName(Path file, DateTimeFormatter suffix) {
    String name = file.getFileName() + "." + suffix.format(LocalDateTime.now(ZoneOffset.UTC));
    Path free = file.resolveSibling(name);
    for (int number = 2; Files.exists(free); number++) {
      free = file.resolveSibling(name + "-" + number);
    }
    return free;
  }

  /** Its name as the value of {@code --logRotate}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
