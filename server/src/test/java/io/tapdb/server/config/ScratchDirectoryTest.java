// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchDirectoryTest {
  @TempDir private Path path;

  @Test
  void whatAKilledProcessLeftInItIsRemovedAtTheNextStart() throws IOException {
    try (DataDirectory directory = DataDirectory.open(path, ServerOptions.ROCKSDB)) {
      Files.writeString(directory.part("scratch").resolve("sort-1.run"), "left");
      Files.createDirectories(directory.part("scratch").resolve("versions"));
      Files.writeString(directory.part("scratch").resolve("versions/1.sst"), "left");
      Files.writeString(directory.part("base").resolve("kept"), "kept");
    }
    try (DataDirectory directory = DataDirectory.open(path, ServerOptions.ROCKSDB)) {
      assertThat(directory.part("scratch")).isEmptyDirectory();
      assertThat(directory.part("base").resolve("kept")).hasContent("kept");
    }
  }
}
