// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UncachedFileTest {
  @Test
  void anyRangeCanBeReadWhateverTheBlocks(@TempDir Path directory) throws IOException {
    Random random = new Random(1);
    byte[] content = new byte[700_001];
    random.nextBytes(content);
    Path path = Files.write(directory.resolve("file"), content);
    assertThat(UncachedFile.readAll(path)).isEqualTo(content);
    try (UncachedFile file = UncachedFile.open(path)) {
      for (int i = 0; i < 10; i++) {
        int from = random.nextInt(content.length);
        byte[] read = new byte[random.nextInt(content.length - from)];
        file.read(from, read, 0, read.length);
        assertThat(read).isEqualTo(Arrays.copyOfRange(content, from, from + read.length));
      }
      assertThatThrownBy(() -> file.read(700_000, new byte[2], 0, 2))
          .isInstanceOf(EOFException.class);
    }
  }
}
