// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.engine.io.FileTrees;
import io.tapdb.oplog.io.DurableDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The directory {@code damaged}, with files that the last healing has replaced. They are hard
 * links, so keeping them changes nothing, and needs no room until the originals are deleted.
 */
record DamagedFiles(Path root, long maxBytes) {
  private static final long MAX_BYTES = 1L << 30;
  private static final int SHARE_OF_FREE = 10;

  /** Of a data directory, with a bound that follows from its free space. */
  static DamagedFiles of(Path root) {
    return new DamagedFiles(
        root, Math.min(MAX_BYTES, root.toFile().getUsableSpace() / SHARE_OF_FREE));
  }

  /** Keeps the named files, then the newest others of these parts, as far as the bound allows. */
  void keep(Set<String> parts, Set<String> first) throws IOException {
    Path aside = root.resolve("damaged");
    FileTrees.delete(aside);
    List<Path> files = new ArrayList<>();
    for (String part : parts) {
      try (Stream<Path> found = Files.list(root.resolve(part))) {
        found.filter(Files::isRegularFile).map(root::relativize).forEach(files::add);
      }
    }
    files.sort(
        Comparator.comparing((Path file) -> !first.contains(file.toString()))
            .thenComparingLong(file -> -root.resolve(file).toFile().lastModified()));
    long left = maxBytes;
    for (Path file : files) {
      long bytes = root.resolve(file).toFile().length();
      if (bytes <= left && link(aside.resolve(file), root.resolve(file))) {
        left -= bytes;
      }
    }
  }

  /** A disk that is full, failing or has no links must not keep a member from healing. */
  private static boolean link(Path link, Path file) {
    try {
      DurableDirectories.createPrivate(link.getParent());
      Files.createLink(link, file);
      return true;
    } catch (IOException | UnsupportedOperationException refused) {
      return false;
    }
  }
}
