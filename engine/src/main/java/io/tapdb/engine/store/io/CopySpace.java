// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;

/** The disk space for copies of a stable store. Files that vanish meanwhile count as empty. */
public final class CopySpace {
  private CopySpace() {}

  /** The size of the files in a directory; 0 if it does not exist. */
  public static long taken(Path directory) {
    File[] files = directory.toFile().listFiles(File::isFile);
    return files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum();
  }

  /** What a copy that is to replace this store may take, with what it has taken so far. */
  public static long available(Path base) {
    Path copy = new StoreDirectories(base).imported().toAbsolutePath();
    return copy.getParent().toFile().getUsableSpace() + taken(copy);
  }
}
