// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FallocateTest {
  @TempDir Path directory;

  @Test
  @EnabledOnOs(OS.LINUX)
  void aReservedFileHasItsSizeAndReadsAsZeros() throws IOException {
    Path file = Files.createFile(directory.resolve("segment"));
    assertThat(new Fallocate().reserve(file, 1 << 20)).isTrue();
    assertThat(file).hasBinaryContent(new byte[1 << 20]);
  }

  @Test
  void aFailureIsNoError() {
    assertThat(new Fallocate().reserve(directory.resolve("missing"), 1)).isFalse();
  }
}
