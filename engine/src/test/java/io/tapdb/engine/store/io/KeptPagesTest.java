// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A mapping that outlasts its file would keep the disk space. */
class KeptPagesTest {
  @TempDir private Path directory;

  private static List<String> mappingsOf(Path file) throws IOException {
    return Files.readAllLines(Path.of("/proc/self/maps")).stream()
        .filter(line -> line.contains(file.toString()))
        .toList();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void mapsAFileAsItGrowsAndNothingAfterwards() throws IOException {
    Path file = Files.createFile(directory.resolve("growing"));
    try (KeptPages pages = new KeptPages(file)) {
      for (int size = 0; size < 100_000; size += 30_001) {
        pages.extend();
        assertThat(pages.keptBytes()).isEqualTo(size);
        Files.write(file, new byte[30_001], StandardOpenOption.APPEND);
      }
      assertThat(mappingsOf(file)).isNotEmpty();
    }
    assertThat(mappingsOf(file)).isEmpty();
  }

  @Test
  void aFileThatCannotBeMappedIsNoFailure() {
    try (KeptPages pages = new KeptPages(directory.resolve("missing"))) {
      pages.extend();
      assertThat(pages.keptBytes()).isZero();
    }
  }
}
