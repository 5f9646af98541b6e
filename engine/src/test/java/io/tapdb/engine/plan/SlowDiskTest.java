// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.store.StoreSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Counts the rounds in which a query waits for a slow disk. A round is a lookup by the query's own
 * thread; those that it has handed to others go on meanwhile. The documents of a tenant lie too far
 * apart to share a page of the cache.
 */
class SlowDiskTest {
  private static final int TENANTS = 40;
  private static final int EACH = 70;

  private final TestEngine test =
      new TestEngine(new StoreSettings(1 << 24, 1 << 25, 1 << 26, 0, 0), Runnable::run);
  private long beside;

  private record Reads(List<String> found, long rounds, long documents) {}

  @BeforeEach
  void load() {
    test.insert(
        IntStream.range(0, TENANTS * EACH)
            .mapToObj(
                id ->
                    "{_id: %d, tenant: %d, at: %d, text: '%s'}"
                        .formatted(id, id % TENANTS, id / TENANTS, "x".repeat(900)))
            .toArray(String[]::new));
    test.createIndex("{key: {tenant: 1, at: 1}, name: 'page'}");
    test.base.slow(
        read -> {
          long before = test.base.slowLookups();
          read.run();
          beside += test.base.slowLookups() - before;
        });
    test.flushAll();
  }

  private Reads read(String stages) {
    return read(stages, 1000);
  }

  private Reads read(String stages, int batchSize) {
    test.engine().maintenance().clearRecordCache();
    long before = test.base.slowLookups();
    beside = 0;
    List<String> found = new ArrayList<>();
    AggregateRequest request =
        TestEngine.pipeline("[" + stages + ", {$project: {text: 0}}]", Value.MISSING);
    try (QueryCursor cursor = test.engine().reads().aggregate(request, Operation.UNSTOPPABLE)) {
      while (!cursor.isExhausted()) {
        DocWriter batch = DocWriter.array();
        cursor.fill(batch, new QueryCursor.Batch(batchSize, 1 << 20), Operation.UNSTOPPABLE);
        for (FieldCursor each = batch.buildArray().doc().fields(); each.next(); ) {
          found.add(each.value().doc().toString());
        }
        cursor.detach();
        // pages would hide what is read twice
        test.engine().maintenance().clearRecordCache();
      }
    }
    long all = test.base.slowLookups() - before;
    return new Reads(found, all - beside, all);
  }

  @Test
  void aPageByAnIndexTakesOneRoundAndReadsNothingElse() {
    for (String order : List.of("1", "-1")) {
      Reads page = read("{$match: {tenant: 7}}, {$sort: {at: " + order + "}}, {$limit: 20}");
      assertThat(page.found()).hasSize(20).doesNotHaveDuplicates();
      assertThat(page.rounds()).isEqualTo(1);
      assertThat(page.documents()).isEqualTo(20);
    }
  }

  @Test
  void skippedDocumentsAreNotRead() {
    Reads page = read("{$match: {tenant: 7}}, {$sort: {at: 1}}, {$skip: 40}, {$limit: 5}");
    assertThat(page.rounds()).isEqualTo(1);
    assertThat(page.documents()).isEqualTo(5);
  }

  @Test
  void aLongResultTakesARoundForEachWindow() {
    Reads all = read("{$match: {tenant: 7}}");
    assertThat(all.found()).hasSize(EACH);
    assertThat(all.rounds()).isEqualTo(Math.ceilDiv(EACH, FetchWindow.MAX_ROWS));
    assertThat(all.documents()).isEqualTo(EACH);
  }

  @Test
  void smallBatchesTakeARoundEachAndWasteOneWindow() {
    Reads all = read("{$match: {tenant: 7}}", 7);
    assertThat(all.found()).hasSize(EACH).doesNotHaveDuplicates();
    assertThat(all.rounds()).isEqualTo(EACH / 7);
    assertThat(all.documents()).isEqualTo(EACH + FetchWindow.MAX_ROWS - 7);
  }

  @Test
  void aSortIsNotHeldBackByTheLimitAboveIt() {
    Reads first = read("{$match: {tenant: 7}}, {$sort: {text: 1}}, {$limit: 1}");
    assertThat(first.rounds()).isEqualTo(Math.ceilDiv(EACH, FetchWindow.MAX_ROWS));
  }

  @Test
  void theSearchForARareDocumentDoublesItsWindow() {
    Reads rare = read("{$match: {tenant: 7, $expr: {$gte: [{$abs: '$_id'}, 800]}}}, {$limit: 1}");
    assertThat(rare.found()).hasSize(1);
    assertThat(rare.rounds()).isEqualTo(5);
    assertThat(rare.documents()).isEqualTo(31);
  }

  @Test
  void aListOfIdsTakesARoundForTheIndexAndOneForTheDocuments() {
    String ids =
        IntStream.range(0, 20).mapToObj(i -> "" + i * 130).collect(Collectors.joining(","));
    Reads listed = read("{$match: {_id: {$in: [" + ids + "]}}}");
    assertThat(listed.found()).hasSize(20);
    assertThat(listed.rounds()).isEqualTo(2);
  }

  @Test
  void unflushedChangesHideWhatIsReadEarly() {
    test.update("{_id: 47}", "{$set: {text: 'short', seen: 1}}", false, false);
    test.update("{_id: 87}", "{$set: {seen: 2}}", false, false);
    test.delete("{_id: 127}", false);
    assertThat(read("{$match: {tenant: 7}}, {$sort: {at: 1}}, {$limit: 4}").found())
        .satisfiesExactly(
            first -> assertThat(first).doesNotContain("seen"),
            second -> assertThat(second).contains("seen", "47"),
            third -> assertThat(third).contains("seen", "87"),
            fourth -> assertThat(fourth).contains("167"));
  }
}
