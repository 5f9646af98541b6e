// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.LogDisk;
import io.tapdb.oplog.LogDiskContract;
import io.tapdb.oplog.LogFile;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.oplog.TwinFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDiskTest extends LogDiskContract {
  @TempDir Path directory;

  @Override
  protected LogDisk disk() throws IOException {
    return new FileDisk(directory.resolve("log"));
  }

  @Test
  void aRetiredFileStaysWholeUnderAnotherName(@TempDir Path place) throws IOException {
    FileDisk files = new FileDisk(place, true, false, FileDisk.Blocks.NONE);
    int size = 9 << 20;
    LogFile linked = files.create("1.log", size);
    Path copy = Files.createLink(place.resolve("copy"), place.resolve("1.log"));
    files.retire("1.log", linked);
    files.retire("2.log", files.create("2.log", size));
    assertThat(files.list()).containsExactly("copy");
    assertThat(copy).hasSize(size);
  }

  @Test
  void aSegmentThatWasBeingMadeWhenPowerFailedIsGoneAtTheNextStart() throws IOException {
    Path log = Files.createDirectories(directory.resolve("log"));
    Files.write(log.resolve("0000000000000001.log.new"), new byte[100]);
    assertThat(disk().list()).isEmpty();
  }

  @Test
  void onlyAfterLargeSyncsASegmentIsReservedAndIfThatFailsItIsFilled() throws IOException {
    int size = 1 << 20;
    List<String> asked = new ArrayList<>();
    FileDisk files =
        new FileDisk(
            directory,
            false,
            false,
            (file, bytes) -> {
              asked.add(file.getFileName().toString());
              return false;
            });
    int number = 0;
    for (int piece : new int[] {size / 64, size / 4, size / 64, size / 64}) {
      String name = ++number + ".log";
      try (LogFile file = files.create(name, size)) {
        assertThat(directory.resolve(name)).hasSize(size);
        for (int at = 0; at < size; at += piece) {
          file.write(at, new byte[piece], 0, piece);
          file.force();
        }
      }
    }
    assertThat(asked).containsExactly("3.log.new");
  }

  @Test
  void aTwinIsNotTakenForSuchASegment() throws IOException {
    disk().replace(TwinFile.twinOf("VOTE"), new byte[1]);
    assertThat(disk().list()).containsExactly(TwinFile.twinOf("VOTE"));
  }

  @Test
  void aLogOpensThoughPowerFailedBeforeItsSpareSegmentHadASize() throws IOException {
    OplogSettings settings = new OplogSettings(1 << 20, 16 * 1024, 1 << 20, 0);
    try (Oplog oplog = Oplog.open(disk(), settings, OpTime.NULL)) {
      oplog.append(OpTime.of(1000, 1, 1), new byte[] {1});
    }
    Files.write(directory.resolve("log").resolve("0000000000000002.log"), new byte[0]);
    try (Oplog again = Oplog.open(disk(), settings, OpTime.NULL)) {
      assertThat(again.recoveryMessage()).isNull();
      assertThat(again.last()).isEqualTo(OpTime.of(1000, 1, 1));
      assertThat(again.space().hasSpare()).isTrue();
    }
  }

  /** Redirects writes to the file of that name to a device that is always full. */
  private void fill(String name) throws IOException {
    Path full = Path.of("/dev/full");
    assumeThat(full).exists();
    Files.createSymbolicLink(directory.resolve("log").resolve(name), full);
  }

  @Test
  @Tag("full")
  void aWriteWithoutRoomSaysSo() throws IOException {
    LogDisk disk = disk();
    fill("1.log");
    try (LogFile file = disk.open("1.log")) {
      assertThatThrownBy(() -> file.write(0, new byte[10], 0, 10))
          .isInstanceOf(DiskFullException.class);
    }
  }

  @Test
  @Tag("full")
  void aSmallFileFindsTheRoomThatWasKeptForIt() throws IOException {
    LogDisk disk = disk();
    disk.create("1.log", 100).close();
    fill("STATE.new");
    disk.replace("STATE", new byte[] {1, 2});
    assertThat(disk.read("STATE")).containsExactly(1, 2);
    fill("STATE.new");
    assertThatThrownBy(() -> disk.replace("STATE", new byte[] {3}))
        .isInstanceOf(DiskFullException.class);
    assertThat(disk.read("STATE")).containsExactly(1, 2);
    disk.create("2.log", 100).close();
    fill("STATE.new");
    disk.replace("STATE", new byte[] {4});
    assertThat(disk.read("STATE")).containsExactly(4);
  }

  @Test
  void aSegmentWithoutRoomLeavesNothingBehind() throws IOException {
    LogDisk disk = disk();
    fill("1.log.new");
    assertThatThrownBy(() -> disk.create("1.log", 100)).isInstanceOf(DiskFullException.class);
    assertThat(disk.list()).isEmpty();
  }
}
