// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.oplog.MemoryDisk;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.port.NodeLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OplogSizeWarningTest {
  private static final int SEGMENT = 16 << 10;

  private final MemoryDisk disk = new MemoryDisk();
  private final List<NodeLog.Event> logged = new ArrayList<>();
  private final OplogSizeWarning watermark = new OplogSizeWarning(logged::add);
  private long entries;

  /** An oplog whose configured size is four segments. */
  private Oplog open() throws IOException {
    return Oplog.open(disk, new OplogSettings(4 * SEGMENT, SEGMENT, 1 << 20, SEGMENT), OpTime.NULL);
  }

  private void grow(Oplog oplog, int segments) throws IOException {
    while (oplog.space().bytes() < (long) segments * SEGMENT) {
      oplog.space().prepareSpare();
      oplog.append(OpTime.of(++entries, 1, 1), new byte[10_000]);
      oplog.commit();
    }
  }

  @Test
  void aLogThatOutgrowsItsSizeIsNoMatterWhileTheDiskHasRoom() throws IOException {
    disk.capacity(100 * SEGMENT);
    Oplog oplog = open();
    grow(oplog, 20);
    watermark.look(oplog, OpTime.NULL);
    assertThat(logged).isEmpty();
  }

  @Test
  void aLogOfItsSizeMayFillTheDisk() throws IOException {
    disk.capacity(6 * SEGMENT);
    Oplog oplog = open();
    grow(oplog, 4);
    watermark.look(oplog, OpTime.NULL);
    assertThat(logged).isEmpty();
  }

  @Test
  void itWarnsOnceAndSaysWhenTheDangerIsOver() throws IOException {
    disk.capacity(21 * SEGMENT);
    Oplog oplog = open();
    for (int segments = 5; segments <= 15; segments++) {
      grow(oplog, segments);
      watermark.look(oplog, OpTime.NULL);
    }
    assertThat(logged).isEmpty();
    grow(oplog, 17);
    watermark.look(oplog, OpTime.of(1, 1, 1));
    watermark.look(oplog, OpTime.of(1, 1, 1));
    assertThat(logged)
        .singleElement()
        .satisfies(
            event -> {
              assertThat(event.severity()).isEqualTo(NodeLog.Severity.WARNING);
              assertThat(event.message()).contains("writes will be refused");
              assertThat(event.attributes().toString())
                  .contains("\"oplogBytes\": " + 17 * SEGMENT)
                  .contains("(1:1, t1)");
            });
    oplog.space().retire(oplog.last(), Long.MAX_VALUE);
    watermark.look(oplog, oplog.last());
    assertThat(logged).hasSize(2);
    assertThat(logged.getLast().severity()).isEqualTo(NodeLog.Severity.INFO);
  }

  @Test
  void itWarnsOnceEachTimeThatImagesFillTheDiskNextToTheLog() throws IOException {
    disk.capacity(20 * SEGMENT);
    Oplog oplog = open();
    grow(oplog, 2);
    for (long segments : new long[] {0, 10, 100, 110, 10, 120}) {
      watermark.lookAtImages(oplog, segments * SEGMENT);
    }
    assertThat(logged)
        .extracting(event -> event.attributes().get("preImageBytes").int64() / SEGMENT)
        .containsExactly(100L, 120L);
  }
}
