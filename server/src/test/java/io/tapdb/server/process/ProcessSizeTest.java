// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessSizeTest {
  @TempDir private Path proc;

  @Test
  void linuxTellsItInAFile() throws IOException {
    Path status = proc.resolve("status");
    Files.writeString(status, "VmSize:\t 9 kB\nVmRSS:\t 7 kB\nRssAnon:\t 2 kB\nRssShmem:\t 1 kB\n");

    assertThat(new ProcessSize(status).measure())
        .isEqualTo(new ProcessSize.Bytes(7 << 10, 3 << 10, 9 << 10));
  }

  @Test
  void withoutThatFilePsTellsIt() {
    assumeTrue(Files.isExecutable(Path.of("/bin/ps")), "this system has ps");

    ProcessSize.Bytes size = new ProcessSize(proc.resolve("none")).measure();

    assertThat(size.resident()).isBetween(16L << 20, size.virtual()).isEqualTo(size.anonymous());
  }
}
