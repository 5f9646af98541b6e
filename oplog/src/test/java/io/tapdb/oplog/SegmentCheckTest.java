// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SegmentCheckTest {
  private static final String SECOND = SegmentHeader.fileName(2);

  private final MemoryDisk disk = new MemoryDisk();

  private Oplog logOf(int entries) throws IOException {
    Oplog oplog = Oplog.open(disk, Entries.SMALL, OpTime.NULL);
    for (int number = 0; number < entries; number++) {
      Entries.append(oplog, number);
    }
    oplog.commit();
    oplog.space().prepareSpare();
    return oplog;
  }

  private static List<LogReport.Damage> damageOf(Oplog oplog) throws IOException {
    List<LogReport.Damage> found = new ArrayList<>();
    for (SegmentCheck check : oplog.checks()) {
      try (check) {
        while (!check.isDone()) {
          assertThat(check.advance(1000)).isLessThan(1 << 20);
        }
        check.damage().ifPresent(found::add);
      }
    }
    return found;
  }

  private void flip(String name, int at) {
    disk.damage(name, at, (byte) (disk.content(name)[at] ^ 4));
  }

  @Test
  void pendingEntriesTruncationsAndRestartsAreNoDamage() throws IOException {
    Oplog oplog = logOf(200);
    for (int number = 200; number < 300; number++) {
      Entries.append(oplog, number);
    }
    assertThat(damageOf(oplog)).isEmpty();
    oplog.truncateAfter(Entries.at(100));
    assertThat(damageOf(oplog)).isEmpty();
    for (int number = 400; number < 500; number++) {
      Entries.append(oplog, number);
    }
    oplog.close();
    assertThat(damageOf(Oplog.open(disk, Entries.SMALL, Entries.at(499)))).isEmpty();
  }

  @Test
  void aFlippedBitIsConfinedToItsEntry() throws IOException {
    Oplog oplog = logOf(200);
    int record = RecordFormat.bytesFor(Entries.payload(10, 100).length);
    int each = (Entries.SMALL.segmentBytes() - SegmentHeader.BYTES) / record;
    for (int number = 0; number < 200; number++) {
      String name = SegmentHeader.fileName(1L + number / each);
      int at = SegmentHeader.BYTES + number % each * record + number % 140;
      flip(name, at);
      List<LogReport.Damage> found = damageOf(oplog);
      flip(name, at);
      assertThat(found).as("entry %d", number).hasSize(1);
      LogReport.Damage damage = found.getFirst();
      assertThat(damage.file()).isEqualTo(name);
      assertThat(damage.after()).isLessThan(Entries.at(number));
      assertThat(damage.after())
          .isGreaterThanOrEqualTo(number == 0 ? OpTime.NULL : Entries.at(number - 1L));
      assertThat(damage.next()).isEqualTo(number == 199 ? OpTime.NULL : Entries.at(number + 1L));
    }
  }

  @Test
  void aBadHeaderAndFilesThatAreCutOrMissingAreFound() throws IOException {
    Oplog oplog = logOf(200);
    flip(SegmentHeader.fileName(1), 11);
    disk.delete(SECOND);
    disk.create(SegmentHeader.fileName(3), 9000).close();
    disk.delete(SegmentHeader.fileName(4));
    assertThat(damageOf(oplog))
        .extracting(LogReport.Damage::what)
        .containsExactly(
            "its header cannot be read",
            "it is missing",
            "it has 9000 bytes instead of 16384",
            "it is missing");
  }

  @Test
  void aLargeRecordIsCheckedInASmallBuffer() throws IOException {
    Oplog oplog = Oplog.open(disk, new OplogSettings(8 << 20, 1 << 20, 1 << 20, 0), OpTime.NULL);
    Entries.append(oplog, 0, Entries.payload(0, 700_000));
    oplog.commit();
    RecordReader records = new RecordReader(disk.open(SegmentHeader.fileName(1)));
    assertThat(records.moveTo(SegmentHeader.BYTES, 1 << 20)).isTrue();
    assertThat(records.heldBytes()).isLessThan(300_000);
    assertThat(damageOf(oplog)).isEmpty();
    flip(SegmentHeader.fileName(1), 650_000);
    assertThat(damageOf(oplog)).hasSize(1);
  }
}
