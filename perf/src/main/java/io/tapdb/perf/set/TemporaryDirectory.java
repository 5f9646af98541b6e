// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.perf.node.Leftovers;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A directory for the data of a benchmark, deleted when it is closed. */
public record TemporaryDirectory(Path path) implements Closeable {
  /** Creates a directory with this word in its name. */
  public static TemporaryDirectory of(String name) throws IOException {
    TemporaryDirectory directory =
        new TemporaryDirectory(Files.createTempDirectory("tapdb-" + name));
    Leftovers.add(directory);
    return directory;
  }

  @Override
  public void close() throws IOException {
    NodeUnderTest.delete(path);
    Leftovers.remove(this);
  }
}
