// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.sort.Scratch;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSpillTest {
  @Test
  void scratchSpaceIsReadBetweenAppendsAndDeletedWhenClosed(@TempDir Path directory) {
    try (Scratch scratch = new FileSpill(directory).scratch()) {
      scratch.append(new byte[] {0, 1, 2, 3}, 1, 3);
      assertThat(scratch.read(0, 1)).containsExactly(1);
      scratch.append(new byte[] {4}, 0, 1);
      assertThat(scratch.read(1, 3)).containsExactly(2, 3, 4);
    }
    assertThat(directory).isEmptyDirectory();
  }
}
