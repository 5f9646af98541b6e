// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.testkit.Seeds;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/**
 * Goal: entries that are only in the cache at startup, because a process died or an fsync failed,
 * are on disk before they count. Method: a disk whose cache outlives the process, followed by a
 * power failure.
 */
class OplogCacheTest {
  private static final int SEGMENT = 64 * 1024;
  private static final OplogSettings SETTINGS = new OplogSettings(1 << 20, SEGMENT, 1 << 20, 0);

  private final MemoryDisk disk = new MemoryDisk();

  private Oplog open() throws IOException {
    return Oplog.open(disk, SETTINGS, OpTime.NULL);
  }

  /** Leaves two entries that were synced and many, in two segments, that were only written. */
  private void failAForce(long seed) throws IOException {
    Oplog oplog = open();
    Entries.append(oplog, 1, new byte[100]);
    Entries.append(oplog, 2, new byte[100]);
    oplog.commit();
    oplog.space().prepareSpare();
    for (int number = 3; number < 8; number++) {
      Entries.append(oplog, number, new byte[16_000]);
    }
    // the header of the new segment and one run in each
    disk.failAfter(3);
    assertThatThrownBy(oplog::commit).isInstanceOf(IOException.class);
    assertThat(oplog.durable()).isEqualTo(Entries.at(2));
    disk.killProcess(Seeds.random(seed));
  }

  @Test
  void whatAFailedForceLeftReadableIsOnDiskAfterTheNextStart() throws IOException {
    for (long seed = 1; seed < 20; seed++) {
      failAForce(seed);
      assertThat(open().durable()).isEqualTo(Entries.at(7));
      disk.crashLosingAll();
      Oplog again = open();
      assertThat(again.last()).isEqualTo(Entries.at(7));
      assertThat(again.recoveryMessage()).isNull();
      again.reset();
      again.close();
    }
  }

  @Test
  void aStartThatCannotForceWhatItFoundDoesNotGoOn() throws IOException {
    failAForce(1);
    disk.failAfter(1);
    assertThatThrownBy(this::open).hasMessageContaining("injected fault");
  }

  @Test
  void onlyWhatIsBehindTheLastMarkIsWrittenAgain() throws IOException {
    Oplog oplog = open();
    for (int number = 1; number < 20; number++) {
      oplog.space().prepareSpare();
      Entries.append(oplog, number, new byte[16_000]);
      oplog.commit();
    }
    oplog.close();
    int forces = disk.forces();
    open().close();
    assertThat(disk.forces()).isEqualTo(forces);
  }

  @Test
  void aCutThatCanBeReadIsOnDiskBeforeEntriesAreAppendedBehindIt() throws IOException {
    for (long seed = 1; seed < 20; seed++) {
      Oplog oplog = open();
      Entries.append(oplog, 1, new byte[100]);
      Entries.append(oplog, 2, new byte[100]);
      oplog.commit();
      disk.failAfter(0);
      assertThatThrownBy(() -> oplog.truncateAfter(Entries.at(1))).isInstanceOf(IOException.class);
      disk.killProcess(Seeds.random(seed));
      Oplog next = open();
      OpTime found = next.last();
      disk.crashLosingAll();
      assertThat(open().last()).isEqualTo(found);
      open().reset();
    }
  }
}
