// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamagedFilesTest {
  @TempDir Path root;

  @Test
  void theNamedFileComesFirstAndOnlyTheLastHealingTakesRoom() throws IOException {
    Files.createDirectory(root.resolve("base"));
    for (String name : List.of("1.sst", "2.sst", "3.sst")) {
      Files.write(root.resolve("base").resolve(name), new byte[100]);
    }
    for (String damaged : List.of("1.sst", "2.sst")) {
      new DamagedFiles(root, 150).keep(Set.of("base"), Set.of("base/" + damaged));
      assertThat(root.resolve("damaged/base").toFile().list()).containsExactly(damaged);
      assertThat(root.resolve("base").toFile().list()).hasSize(3);
    }
  }
}
