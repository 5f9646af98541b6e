// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import static io.tapdb.engine.TestEngine.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.Operation;
import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.admission.ShortOperation;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.store.StoreSettings;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which queries by an index an event loop answers, and that the others leave no trace. */
class ScanAttemptTest {
  private final TestEngine engine =
      new TestEngine(new StoreSettings(1 << 24, 1 << 26, 1 << 26, 1 << 20, 1000), Runnable::run);

  private void insert(int count, int padding) {
    String text = "x".repeat(padding);
    engine.insert(
        IntStream.range(0, count)
            .mapToObj(
                i -> new DocWriter().put("a", i).put("b", i).putDate("t", i).put("s", text).build())
            .toList());
  }

  private void indexed(int count, int padding) {
    engine.createIndex("{key: {a: 1}, name: 'a'}");
    // caches the index, which is one use of it
    engine.find(query("{a: 0}"));
    insert(count, padding);
  }

  private List<String> attempt(FindRequest request, int firstBatch) {
    Operation brief = ShortOperation.scanning(Operation.UNSTOPPABLE);
    try (QueryCursor cursor = engine.engine().reads().find(request, true, brief)) {
      DocWriter batch = DocWriter.array();
      cursor.fill(batch, new QueryCursor.Batch(firstBatch, 16 << 20), brief);
      cursor.detach();
      cursor.fill(batch, new QueryCursor.Batch(10_000, 16 << 20), Operation.UNSTOPPABLE);
      return batch.buildArray().doc().documents().stream().map(Doc::toString).toList();
    }
  }

  private void assertServed(FindRequest request, int firstBatch) {
    assertThat(attempt(request, firstBatch)).isNotEmpty().isEqualTo(engine.find(request));
  }

  private void assertLeftToAWorker(FindRequest request) {
    assertThatThrownBy(() -> attempt(request, 10_000)).isSameAs(WouldBlock.INSTANCE);
  }

  @Test
  void aShortRangeIsServedAndSoIsTheFirstBatchOfALongOne() {
    indexed(3000, 0);
    assertServed(query("{a: {$lt: 300}}"), 10_000);
    assertServed(query("{a: {$gte: 0}}").withSort(Json.parse("{a: -1}")).withWindow(5, 10), 101);
    assertServed(query("{a: {$gte: 0}}"), 101);
    assertLeftToAWorker(query("{a: {$gte: 0}}"));
  }

  @Test
  void measurementsAreServedFromRowsAndFromBlocks() {
    engine.create("{timeseries: {timeField: 't'}}");
    insert(300, 0);
    assertServed(query("{t: {$gte: {$date: {$numberLong: '7'}}}}"), 10_000);
    engine.flushAll();
    assertServed(query("{t: {$gte: {$date: {$numberLong: '7'}}}}"), 10_000);
  }

  @Test
  void largeResultsScansOfRecordsSortsAndRivalPlansAreNot() {
    indexed(100, 10_000);
    assertLeftToAWorker(query("{a: {$lt: 50}}"));
    assertLeftToAWorker(query("{b: 1}"));
    assertLeftToAWorker(query("{a: {$lt: 3}}").withSort(Json.parse("{b: 1}")));
    engine.createIndex("{key: {b: 1}, name: 'b'}");
    assertLeftToAWorker(query("{a: 1, b: 1}"));
  }

  @Test
  void norIsAnIndexWhoseBuildHasLeftKeysToBeMerged() {
    insert(100, 0);
    engine.createIndex("{key: {a: 1}, name: 'a'}");
    assertLeftToAWorker(query("{a: 1}"));
  }

  @Test
  void norAnIndexThatHasYetToBeCached() {
    engine.createIndex("{key: {a: 1}, name: 'a'}");
    insert(10, 0);
    assertLeftToAWorker(query("{a: 1}"));
    engine.find(query("{a: 2}"));
    assertServed(query("{a: 1}"), 10);
  }

  @Test
  void norARangeOfKeysThatAreNewerThanTheRead() {
    indexed(1, 0);
    ReadAt before = ReadAt.entry(engine.log.getLast().opTime().timestamp());
    insert(10_000, 0);
    assertLeftToAWorker(query("{a: {$gt: 0}}", before));
  }

  @Test
  void onlyAnAttemptThatSucceedsCountsAsAUseOfItsIndex() {
    indexed(3000, 0);
    assertLeftToAWorker(query("{a: {$gte: 0}}"));
    assertThat(attempt(query("{a: {$lt: 20}}"), 3)).hasSize(20);
    assertThat(engine.engine().reads().plans(TestEngine.COLL).orElseThrow().indexUses("here"))
        .extracting(index -> index.get("accesses").doc().get("ops").int64())
        .containsExactly(0L, 2L);
  }
}
