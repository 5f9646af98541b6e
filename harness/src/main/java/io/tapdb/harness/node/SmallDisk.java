// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.node;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A small file system in memory that tests can fill up; available only where mounting is permitted.
 */
public final class SmallDisk implements AutoCloseable {
  private static final int MEGABYTE = 1 << 20;

  private final Path place;
  private final Path ballast;

  private SmallDisk(Path place) {
    this.place = place;
    this.ballast = place.resolve("ballast");
  }

  /** Creates the directory and mounts a file system there; empty if that is not permitted. */
  public static Optional<SmallDisk> mount(Path place, int megabytes) throws IOException {
    Files.createDirectories(place);
    boolean mounted;
    try {
      mounted = run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tapdb", path(place));
    } catch (IOException noSuchCommand) {
      mounted = false;
    }
    return mounted ? Optional.of(new SmallDisk(place)) : Optional.empty();
  }

  private static String path(Path place) {
    return place.toAbsolutePath().toString();
  }

  private static boolean run(String... command) throws IOException {
    return new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start()
            .onExit()
            .join()
            .exitValue()
        == 0;
  }

  /** The mount point. */
  public Path place() {
    return place;
  }

  /** Fills the disk until only this much space is left. */
  public void fill(int megabytesLeft) throws IOException {
    byte[] some = new byte[MEGABYTE];
    try (OutputStream out = Files.newOutputStream(ballast)) {
      while (free() > (long) (megabytesLeft + 1) * MEGABYTE) {
        out.write(some);
      }
    } catch (IOException full) {
      if (free() >= MEGABYTE) {
        throw full;
      }
    }
  }

  private long free() throws IOException {
    return Files.getFileStore(place).getUsableSpace();
  }

  /** Frees the space again. */
  public void clear() throws IOException {
    Files.deleteIfExists(ballast);
  }

  /** Unmounts it; its content is lost. */
  @Override
  public void close() throws IOException {
    if (!run("umount", path(place))) {
      throw new IOException("cannot unmount " + place);
    }
  }
}
