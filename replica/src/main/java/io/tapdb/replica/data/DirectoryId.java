// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.oplog.LogDisk;
import java.io.IOException;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** Tells a standalone node from all others, as {@code replicaSetId} does for a set. Thread-safe. */
public final class DirectoryId {
  private final MemberFiles files;
  private final RandomGenerator random;
  private String id;

  DirectoryId(LogDisk disk, RandomGenerator random) {
    this.files = new MemberFiles(disk);
    this.random = random;
  }

  /** The same at each start; a restored node has a new one. */
  public synchronized String get() throws IOException {
    if (id == null) {
      id = HexFormat.of().toHexDigits(files.directoryId(random));
    }
    return id;
  }
}
