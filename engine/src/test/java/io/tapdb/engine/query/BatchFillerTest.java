// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import static io.tapdb.document.QueryFixture.failsWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.request.QueryCursor.Batch;
import org.junit.jupiter.api.Test;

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
    failsWith(402, "read", () -> endless(1 << 20).fill(array, CRAMPED, Operation.UNSTOPPABLE));
    assertThat(array.size()).isLessThan(100);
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
