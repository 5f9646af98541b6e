// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import static io.tapdb.document.QueryFixture.failsWith;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.request.QueryCursor.Batch;
import io.tapdb.engine.request.ReplyRoom;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No batch is made that the client's connection has no room for. */
class BatchFillerTest {
  private static final Batch CRAMPED = new Batch(100, 16 << 20, false, bytes -> bytes < 35_000);
  private static final Batch ONLY = new Batch(100, 16 << 20, true, CRAMPED.room());

  private final DocWriter array = DocWriter.array();

  private static BatchFiller endless(int documentBytes) {
    Doc document = new DocWriter().put("s", "x".repeat(documentBytes)).build();
    return new BatchFiller(() -> document);
  }

  @Test
  void aBatchEndsWhereTheRoomDoes() {
    BatchFiller filler = endless(10_000);
    assertThat(filler.fill(array, CRAMPED, Operation.UNSTOPPABLE)).isEqualTo(3);
    assertThat(filler.isWaiting()).isTrue();
  }

  @Test
  void aLargeDocumentIsRefusedBeforeItIsCopied() {
    failsWith(402, "read", () -> endless(100_000).fill(array, CRAMPED, Operation.UNSTOPPABLE));
    assertThat(array.size()).isLessThan(100);
  }

  @ParameterizedTest
  @ValueSource(ints = {4000, 100_000, 2 << 20})
  void aLongDocumentIsCopiedOnceIntoItsReply(int length) {
    BatchFiller filler = endless(length);
    Batch one = new Batch(1, 16 << 20, false, ReplyRoom.UNLIMITED);
    String end = "x".repeat(200);
    ThreadMXBean thread = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long allocated = 0;
    // the first round loads classes
    for (int round = 0; round < 2; round++) {
      DocWriter reply = new DocWriter().openArray("batch");
      long before = thread.getCurrentThreadAllocatedBytes();
      filler.fill(reply, one, Operation.UNSTOPPABLE);
      Doc built = reply.close().put("end", end).build();
      allocated = thread.getCurrentThreadAllocatedBytes() - before;
      assertThat(built.length()).isGreaterThan(length);
    }
    assertThat(allocated).isLessThan(2L * length);
  }

  @Test
  void aDocumentThatNoMessageCanCarryIsRefused() {
    failsWith(10334, "read", () -> endless(48_000_000).fill(array, CRAMPED, Operation.UNSTOPPABLE));
  }

  @Test
  void theOnlyBatchOfACursorIsRefusedRatherThanCut() {
    failsWith(402, "read", () -> endless(20_000).fill(array, ONLY, Operation.UNSTOPPABLE));
  }
}
