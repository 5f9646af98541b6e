// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.tapdb.server.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFolderTest {
  @TempDir private Path folder;

  @Test
  void aFolderIsMadeAndRemembersItsEngine() throws IOException {
    Path path = folder.resolve("a/b");
    DataFolder.open(path, "memory").close();
    DataFolder.open(path, "memory").close();
    assertThat(path.resolve("FORMAT")).hasContent("format: 1\nengine: memory\n");
    assertThat(path.resolve("oplog")).isDirectory();
    assertThatThrownBy(() -> DataFolder.open(path, "rocksdb"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("storage engine 'memory'")
        .hasMessageContaining("--storageEngine memory");
    DataFolder.open(path, "memory").close();
  }

  @Test
  void theFolderOfMongodIsLeftAsItIs() throws IOException {
    Files.writeString(folder.resolve("WiredTiger"), "WiredTiger");
    assertThatThrownBy(() -> DataFolder.open(folder, "rocksdb"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("belongs to MongoDB's mongod")
        .hasMessageContaining("another --dbpath");
    assertThat(folder.toFile().list()).containsExactly("WiredTiger");
  }

  @Test
  void anotherFormatIsRefusedNamingBoth() throws IOException {
    Files.writeString(folder.resolve("FORMAT"), "format: 7\nengine: rocksdb\n");
    assertThatThrownBy(() -> DataFolder.open(folder, "rocksdb"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("format 7")
        .hasMessageContaining("format 1 to 6");
  }

  @Test
  void aFolderOfAHigherLevelSaysWhichVersionItTakes() throws IOException {
    try (DataFolder first = DataFolder.open(folder, "rocksdb")) {
      assertThat(first.mark().level()).isZero();
      first.mark().set(1, 1);
    }
    // version 0.1.0 compares the text after the first colon with "1", and prints it
    assertThat(folder.resolve("FORMAT"))
        .hasContent("format: 2 (TapDB 0.2.0 or later)\nengine: rocksdb\n");
    try (DataFolder again = DataFolder.open(folder, "rocksdb")) {
      assertThat(again.mark().level()).isEqualTo(1);
      assertThat(again.mark().data()).isEqualTo(1);
      again.mark().set(0, 0);
    }
    assertThat(folder.resolve("FORMAT")).hasContent("format: 1\nengine: rocksdb\n");
  }

  @Test
  void theLevelOfTheDataIsDistinctFromThatOfTheFolder() throws IOException {
    try (DataFolder first = DataFolder.open(folder, "rocksdb")) {
      first.mark().set(1, 0);
    }
    assertThat(folder.resolve("FORMAT"))
        .hasContent("format: 2 (TapDB 0.2.0 or later)\nengine: rocksdb\ndata: 1\n");
    try (DataFolder again = DataFolder.open(folder, "rocksdb")) {
      assertThat(again.mark().level()).isEqualTo(1);
      assertThat(again.mark().data()).isZero();
    }
  }

  @Test
  void theLevelCanBeRaisedOnAFullDisk() throws IOException {
    Path full = Path.of("/dev/full");
    assumeThat(full).exists();
    Files.writeString(folder.resolve("FORMAT"), "format: 1\nengine: rocksdb\n");
    try (DataFolder old = DataFolder.open(folder, "rocksdb")) {
      for (int data = 0; data <= 1; data++) {
        // at first there is no space for a file of that name
        Files.createSymbolicLink(folder.resolve("FORMAT.new"), full);
        old.mark().set(1, data);
      }
    }
    try (DataFolder again = DataFolder.open(folder, "rocksdb")) {
      assertThat(again.mark().data()).isEqualTo(1);
    }
  }

  @Test
  void aFolderInUseIsRefusedNamingTheProcess() throws IOException {
    try (DataFolder first = DataFolder.open(folder, "rocksdb")) {
      assertThat(first.path()).isEqualTo(folder);
      assertThatThrownBy(() -> DataFolder.open(folder, "rocksdb"))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("in use by process " + ProcessHandle.current().pid());
    }
    DataFolder.open(folder, "rocksdb").close();
  }

  @Test
  void aFolderInUseStaysSoForOtherProcessesWhateverThisOneTries() throws Exception {
    try (DataFolder first = DataFolder.open(folder, "rocksdb")) {
      Path other = folder.resolve("../" + folder.getFileName());
      assertThatThrownBy(() -> DataFolder.open(other, "rocksdb")).isInstanceOf(IOException.class);
      try (ServerProcess second =
          ServerProcess.launch("64m", List.of("--dbpath", folder.toString(), "--port", "0"))) {
        assertThat(second.exitCode()).isEqualTo(1);
        assertThat(second.err().getFirst())
            .contains("in use by process " + ProcessHandle.current().pid());
      }
      assertThat(first.path()).isEqualTo(folder);
    }
  }

  @Test
  void partsThatWereRemovedFromAFolderWithDataAreNamed() throws IOException {
    try (DataFolder fresh = DataFolder.open(folder, "rocksdb")) {
      assertThat(fresh.lost()).isEmpty();
    }
    Files.delete(folder.resolve("local"));
    try (DataFolder empty = DataFolder.open(folder, "rocksdb")) {
      assertThat(empty.lost()).isEmpty();
    }
    Files.createFile(folder.resolve("oplog/0000000000000001.log"));
    Files.delete(folder.resolve("base"));
    Files.delete(folder.resolve("FORMAT"));
    try (DataFolder robbed = DataFolder.open(folder, "rocksdb")) {
      assertThat(robbed.lost()).containsExactly("FORMAT", "base");
    }
    try (DataFolder whole = DataFolder.open(folder, "rocksdb")) {
      assertThat(whole.lost()).isEmpty();
    }
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  @Test
  void aNewFolderIsPrivate() throws IOException {
    try (DataFolder made = DataFolder.open(folder.resolve("new/data"), "rocksdb")) {
      assertThat(mode(made.path())).isEqualTo("rwx------");
    }
  }

  @Test
  void aGivenFolderKeepsItsModeAndIsReportedIfOthersReachItsData() throws IOException {
    Set<PosixFilePermission> open = PosixFilePermissions.fromString("rwxr-xr-x");
    Files.setPosixFilePermissions(folder, open);
    try (DataFolder given = DataFolder.open(folder, "rocksdb")) {
      assertThat(mode(folder)).isEqualTo("rwxr-xr-x");
      for (String part : List.of("oplog", "base", "local", "scratch", "rollback")) {
        assertThat(mode(given.part(part))).as(part).isEqualTo("rwx------");
      }
      assertThat(given.isOpenToOthers()).isFalse();
      Files.setPosixFilePermissions(given.part("oplog"), open);
      assertThat(given.isOpenToOthers()).isTrue();
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-x---"));
      assertThat(given.isOpenToOthers()).isFalse();
    }
  }
}
