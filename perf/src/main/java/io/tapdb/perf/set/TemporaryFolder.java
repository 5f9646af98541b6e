// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.perf.node.Leftovers;
import io.tapdb.perf.node.NodeUnderTest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A folder for the data of a benchmark, deleted when it is closed. */
public record TemporaryFolder(Path path) implements Closeable {
  /** Creates a folder with this word in its name. */
  public static TemporaryFolder of(String name) throws IOException {
    TemporaryFolder folder = new TemporaryFolder(Files.createTempDirectory("tapdb-" + name));
    Leftovers.add(folder);
    return folder;
  }

  @Override
  public void close() throws IOException {
    NodeUnderTest.delete(path);
    Leftovers.remove(this);
  }
}
