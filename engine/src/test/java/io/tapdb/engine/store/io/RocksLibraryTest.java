// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

@Tag("full")
class RocksLibraryTest {
  /** Loads its own RocksDB, and then that of a node in another class loader. */
  public static final class Program {
    private Program() {}

    public static void main(String[] arguments) throws Exception {
      RocksDB.loadLibrary();
      List<URL> path = new ArrayList<>();
      for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
        path.add(Path.of(entry).toUri().toURL());
      }
      try (URLClassLoader node =
          new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
        node.loadClass(RocksLibrary.class.getName())
            .getMethod("load", Path.class)
            .invoke(null, Path.of(arguments[0]));
      }
    }
  }

  @Test
  void itLoadsBesideAnotherCopyThatHasTheSharedDirectory(@TempDir Path directory) throws Exception {
    Path shared = Files.createDirectory(directory.resolve("shared"));
    ProcessBuilder program =
        new ProcessBuilder(
            System.getProperty("java.home") + "/bin/java",
            "-cp",
            System.getProperty("java.class.path"),
            Program.class.getName(),
            directory.toString());
    program.environment().put("ROCKSDB_SHAREDLIB_DIR", shared.toString());

    Process process = program.redirectErrorStream(true).start();

    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    assertThat(shared).isEmptyDirectory();
  }
}
