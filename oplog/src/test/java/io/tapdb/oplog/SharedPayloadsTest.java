// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.invariant.io.LargeBuffers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What readers of a log with large entries allocate. */
class SharedPayloadsTest {
  private static final byte[] LARGE = Entries.payload(1, 1 << 20);

  private final List<Long> buffers = new ArrayList<>();
  private Oplog oplog;

  @BeforeEach
  void append() throws IOException {
    oplog = Oplog.open(new MemoryDisk(), OplogSettings.ofSize(64 << 20), OpTime.NULL);
    Entries.append(oplog, 0);
    Entries.append(oplog, 1, LARGE.clone());
    Entries.append(oplog, 2);
    oplog.commit();
    LargeBuffers.setGate((bytes, beforeWaiting) -> buffers.add(bytes));
  }

  @AfterEach
  void removeGate() {
    LargeBuffers.setGate(null);
  }

  private byte[] second() throws IOException {
    OplogCursor cursor = oplog.after(Entries.at(0));
    assertThat(cursor.next()).isTrue();
    return cursor.entry();
  }

  @Test
  void aReaderThatPassesALargeEntryDoesNotLoadIt() throws IOException {
    OplogCursor cursor = oplog.after(Entries.at(0));
    assertThat(cursor.next()).isTrue();
    assertThat(cursor.entryBytes()).isEqualTo(LARGE.length);
    assertThat(Entries.drain(cursor)).containsExactly(Entries.text(2));
    assertThat(oplog.has(Entries.at(1))).isTrue();
    assertThat(buffers).isEmpty();
    assertThat(cursor.heldBytes()).isLessThan(LargeBuffers.MIN_BYTES);
  }

  @Test
  void readersShareOneCopy() throws IOException {
    byte[] first = second();
    assertThat(first).isEqualTo(LARGE).isSameAs(second()).isSameAs(oplog.entry(Entries.at(1)));
    assertThat(buffers).containsExactly((long) LARGE.length);
  }

  @Test
  void aReaderThatHasWaitedGoesOn() throws IOException {
    LargeBuffers.setGate((bytes, beforeWaiting) -> beforeWaiting.run());
    assertThat(Entries.read(oplog, Entries.at(0)))
        .map(String::length)
        .containsExactly(LARGE.length, Entries.text(2).length());
  }

  @Test
  void anEntryThatReplacesAnotherIsNotTakenForIt() throws IOException {
    byte[] before = second();
    oplog.truncateAfter(Entries.at(0));
    byte[] other = Entries.payload(7, 1 << 20);
    Entries.append(oplog, 1, other);
    oplog.commit();
    assertThat(second()).isEqualTo(other).isNotEqualTo(before);
  }
}
