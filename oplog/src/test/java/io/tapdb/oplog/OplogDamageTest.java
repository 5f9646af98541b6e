// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Goal: damage to acknowledged entries is never silent, wherever in the files it falls. */
class OplogDamageTest {
  private static MemoryDisk diskWith(int entries, RandomGenerator random, boolean quiet)
      throws IOException {
    MemoryDisk disk = new MemoryDisk();
    Oplog oplog = Oplog.open(disk, Entries.SMALL, OpTime.NULL);
    for (int i = 0; i < entries; i++) {
      Entries.append(oplog, i, Entries.payload(i, random.nextInt(300)));
      if (random.nextInt(3) == 0) {
        oplog.commit();
      }
    }
    oplog.commit();
    if (quiet) {
      oplog.markForced();
    }
    return disk;
  }

  /** Opens the log: all entries, or an exception, or a report of what was cut. */
  private static void check(MemoryDisk disk, int entries, boolean reportIsEnough)
      throws IOException {
    try {
      Oplog oplog = Oplog.open(disk, Entries.SMALL, OpTime.NULL);
      List<String> found = Entries.read(oplog, OpTime.NULL);
      if (found.size() < entries) {
        assertThat(reportIsEnough).as("lost entries silently").isTrue();
        assertThat(oplog.recoveryMessage()).contains("truncated at byte");
      }
    } catch (OplogDamagedException damaged) {
      assertThat(damaged).hasMessageContaining("Restore this member");
    }
  }

  @Test
  void flippedBytesInTheLastSegmentAreNoticed() {
    Seeds.forEach(
        1500,
        random -> {
          int entries = random.nextInt(1, 250);
          boolean quiet = random.nextBoolean();
          MemoryDisk disk = diskWith(entries, random, quiet);
          String newest = newestUsed(disk);
          int size = Entries.SMALL.segmentBytes();
          for (int flips = random.nextInt(1, 4); flips > 0; flips--) {
            int from = random.nextInt(8) == 0 ? 16 : SegmentHeader.BYTES;
            disk.damage(newest, random.nextInt(from, size), (byte) random.nextInt(256));
          }
          check(disk, entries, !quiet);
        });
  }

  /** Nothing has marked the last write as complete, as after a crash under load. */
  @Test
  void aFlippedBitInTheLastWriteIsNotTakenForATornOne() {
    Seeds.forEach(
        300,
        random -> {
          MemoryDisk disk = diskWith(5, random, false);
          String name = newestUsed(disk);
          Oplog sound = Oplog.open(disk, Entries.SMALL, OpTime.NULL);
          int at = random.nextInt(SegmentHeader.BYTES, (int) sound.writtenPosition());
          disk.damage(name, at, (byte) (disk.content(name)[at] ^ (1 << random.nextInt(8))));
          check(disk, 5, false);
        });
  }

  @Test
  void aLostSectorWithOneBitIsATornWrite() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    Oplog oplog = Oplog.open(disk, Entries.SMALL, OpTime.NULL);
    byte[] payload = new byte[512 - RecordFormat.HEADER_BYTES + 1];
    Arrays.fill(payload, (byte) 1);
    Entries.append(oplog, 0, payload);
    oplog.commit();
    disk.damage(newestUsed(disk), SegmentHeader.BYTES + 512, (byte) 0);
    assertThat(Oplog.open(disk, Entries.SMALL, OpTime.NULL).isEmpty()).isTrue();
  }

  @Test
  void anEntryThatTheStoreHoldsIsNotTruncated() throws IOException {
    MemoryDisk disk = diskWith(5, Seeds.random(1), false);
    int last =
        (int)
            Oplog.open(disk, Entries.SMALL, OpTime.NULL)
                .allSegments()
                .getFirst()
                .endAfter(Entries.at(3))
                .position();
    disk.damage(newestUsed(disk), last + 24, (byte) 0xff);
    assertThatThrownBy(() -> Oplog.open(disk, Entries.SMALL, Entries.at(4)))
        .hasMessageContaining("the data on disk reach to");
  }

  @Test
  void whatComesBeforeDamageCanBeReadWithoutChangingAFile() {
    Seeds.forEach(
        100,
        random -> {
          MemoryDisk disk = diskWith(400, random, true);
          List<String> all =
              Entries.read(Oplog.open(disk, Entries.SMALL, OpTime.NULL), OpTime.NULL);
          harm(disk, disk.list().get(random.nextInt(1, disk.list().size())), random);
          byte[][] before = disk.list().stream().map(disk::content).toArray(byte[][]::new);
          List<String> read =
              Entries.read(Oplog.openReadable(disk, Entries.SMALL, OpTime.NULL), OpTime.NULL);
          assertThat(read).isNotEmpty().isEqualTo(all.subList(0, read.size()));
          assertThat(disk.list().stream().map(disk::content).toArray(byte[][]::new))
              .isDeepEqualTo(before);
        });
  }

  @Test
  void aRangeOfZerosOverForcedEntriesIsNoticed() {
    Seeds.forEach(
        500,
        random -> {
          int entries = random.nextInt(1, 250);
          MemoryDisk disk = diskWith(entries, random, true);
          String newest = newestUsed(disk);
          int from = random.nextInt(SegmentHeader.BYTES, Entries.SMALL.segmentBytes());
          for (int i = from; i < Entries.SMALL.segmentBytes(); i++) {
            disk.damage(newest, i, (byte) 0);
          }
          check(disk, entries, false);
        });
  }

  private static String newestUsed(MemoryDisk disk) {
    return disk.list().stream()
        .filter(name -> disk.content(name)[0] != 0)
        .max(java.util.Comparator.naturalOrder())
        .orElseThrow();
  }

  @Test
  void aMissingSegmentIsNamed() throws IOException {
    MemoryDisk disk = diskWith(400, Seeds.random(1), true);
    disk.delete(disk.list().get(1));
    assertThatThrownBy(() -> Oplog.open(disk, Entries.SMALL, OpTime.NULL))
        .isInstanceOf(OplogDamagedException.class)
        .hasMessageContaining("does not follow");
  }

  @Test
  void aLostHeaderOfAForcedSegmentIsNamed() throws IOException {
    MemoryDisk disk = diskWith(400, Seeds.random(1), true);
    String newest = newestUsed(disk);
    disk.damage(newest, 20, (byte) 77);
    assertThatThrownBy(() -> Oplog.open(disk, Entries.SMALL, OpTime.NULL))
        .isInstanceOf(OplogDamagedException.class)
        .hasMessageContaining(newest);
  }

  @Test
  void damageBeforeTheReplayPointIsFoundWhenItIsRead() throws IOException {
    MemoryDisk disk = diskWith(400, Seeds.random(1), true);
    disk.damage(disk.list().getFirst(), SegmentHeader.BYTES + 50, (byte) 77);
    Oplog oplog = Oplog.open(disk, Entries.SMALL, Entries.at(390));
    assertThatThrownBy(() -> Entries.read(oplog, OpTime.NULL))
        .isInstanceOf(OplogDamagedException.class);
  }

  private static void harm(MemoryDisk disk, String name, RandomGenerator random)
      throws IOException {
    int at = random.nextInt(random.nextInt(4) == 0 ? 80 : Entries.SMALL.segmentBytes());
    switch (random.nextInt(4)) {
      case 0 -> disk.delete(name);
      case 1 -> disk.cut(name, at);
      default -> disk.damage(name, at, (byte) (disk.content(name)[at] ^ 4));
    }
  }

  @Test
  void aNewestSegmentThatIsCutOrMissingIsNoticed() {
    Seeds.forEach(
        300,
        random -> {
          int entries = random.nextInt(1, 250);
          MemoryDisk disk = diskWith(entries, random, true);
          Oplog.open(disk, Entries.SMALL, OpTime.NULL).close();
          harm(disk, newestUsed(disk), random);
          check(disk, entries, false);
        });
  }

  @Test
  void damageBeforeTheReplayPointDoesNotStopAStart() {
    Seeds.forEach(
        300,
        random -> {
          MemoryDisk disk = diskWith(400, random, random.nextBoolean());
          Oplog sound = Oplog.open(disk, Entries.SMALL, OpTime.NULL);
          OpTime from = Entries.at(random.nextInt(200, 400));
          List<String> needed = Entries.read(sound, from);
          Segment holding = sound.segmentFor(from);
          String name = SegmentHeader.fileName(holding.header().number());
          long before = holding.endAfter(sound.before(from.timestamp())).position();
          if (random.nextBoolean() && !holding.header().first().equals(from)) {
            int at = random.nextInt(SegmentHeader.BYTES, (int) (before - holding.base()));
            disk.damage(name, at, (byte) (disk.content(name)[at] ^ 4));
          } else {
            harm(disk, disk.list().get(random.nextInt(disk.list().indexOf(name))), random);
          }
          Oplog opened = Oplog.open(disk, Entries.SMALL, from);
          assertThat(opened.has(from)).isTrue();
          assertThat(Entries.read(opened, from)).isEqualTo(needed);
        });
  }

  /** A follower that is told so rolls back. */
  @Test
  void aDamagedEntryIsNotTakenForOneThatTheLogLacks() throws IOException {
    MemoryDisk disk = diskWith(400, Seeds.random(1), true);
    disk.damage(disk.list().getFirst(), SegmentHeader.BYTES + 20, (byte) 77);
    Oplog oplog = Oplog.open(disk, Entries.SMALL, Entries.at(390));
    assertThat(oplog.has(Entries.at(5))).isTrue();
    assertThatThrownBy(() -> oplog.has(Entries.at(0))).isInstanceOf(OplogDamagedException.class);
  }

  @Test
  void aSpareSegmentCutShortByAPowerLossIsCreatedAgain() throws IOException {
    for (int size : new int[] {0, 40, 600, SegmentHeader.BYTES - 1, SegmentHeader.BYTES}) {
      MemoryDisk disk = diskWith(400, Seeds.random(1), true);
      String spare = SegmentHeader.fileName(disk.list().size() + 1);
      disk.create(spare, size).close();
      Oplog oplog = Oplog.open(disk, Entries.SMALL, OpTime.NULL);
      assertThat(oplog.recoveryMessage()).isNull();
      assertThat(oplog.last()).isEqualTo(Entries.at(399));
      assertThat(disk.content(disk.list().getLast())).hasSize(Entries.SMALL.segmentBytes());
    }
  }
}
