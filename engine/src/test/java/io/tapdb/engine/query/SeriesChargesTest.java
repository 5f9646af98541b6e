// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import static io.tapdb.document.QueryFixture.failsWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.CountingOperation;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.HeapHeld;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.store.StoreSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Queries of wide and long measurements are charged, and can be interrupted. */
@Isolated("measures the heap")
class SeriesChargesTest {
  private static final int LONG_BYTES = 2 << 20;

  private final TestEngine engine =
      new TestEngine(new StoreSettings(1 << 24, 1 << 26, 1 << 24, 1 << 20, 1000), Runnable::run);

  private static String list(int count, String element) {
    return IntStream.range(0, count)
        .mapToObj(i -> element.replace("#", "" + i))
        .collect(Collectors.joining(", "));
  }

  /** Stores two measurements with these fields in blocks. */
  private void flush(String fields) {
    engine.create("{timeseries: {timeField: 't'}}");
    engine.insert("{t: {$date: 1}, " + fields + "}", "{t: {$date: 2}, " + fields + "}");
    engine.flushAll();
  }

  private QueryCursor aggregate(String stages, Operation operation) {
    return afterOneRow(
        engine.engine().reads().aggregate(TestEngine.pipeline(stages, Value.MISSING), operation),
        operation);
  }

  private static QueryCursor afterOneRow(QueryCursor cursor, Operation operation) {
    try {
      cursor.fill(DocWriter.array(), new QueryCursor.Batch(1, 1 << 20), operation);
    } catch (RuntimeException failed) {
      cursor.close();
      throw failed;
    }
    cursor.detach();
    return cursor;
  }

  private long checksOf(String stages) {
    CountingOperation operation = new CountingOperation();
    aggregate(stages, operation).close();
    return operation.checks();
  }

  @Test
  void anIdleCursorKeepsNoDocumentThatItHasPassedOn() {
    flush("s: '" + "x".repeat(LONG_BYTES) + "'");
    String little = "{type: {$type: '$s'}}";
    Operation any = Operation.UNSTOPPABLE;
    List<QueryCursor> open = new ArrayList<>();
    Runnable opening =
        () -> {
          open.add(aggregate("[{$project: " + little + "}]", any));
          open.add(aggregate("[{$project: " + little + "}, {$sort: {type: 1}}]", any));
          var request = TestEngine.query("{}").withProjection(Json.parse(little));
          open.add(afterOneRow(engine.engine().reads().find(request, false, any), any));
        };
    opening.run();

    long heap =
        HeapHeld.by(
            () -> {
              opening.run();
              return open;
            });

    assertThat(heap).isLessThan(LONG_BYTES / 2);
    open.forEach(QueryCursor::close);
  }

  @Test
  void anIdleCursorKeepsNeitherItsRequestNorTheRestOfAnUnwoundDocument() {
    flush("o: {a: [1, 2]}, s: '" + "x".repeat(LONG_BYTES) + "'");
    Supplier<QueryCursor> opening =
        () -> {
          byte[] request = new byte[LONG_BYTES];
          return aggregate(
              "[{$match: {s: {$type: 'string'}}}, {$replaceWith: '$o'}, {$unwind: '$a'}]",
              () -> assertThat(request).isNotEmpty());
        };
    List<QueryCursor> open = new ArrayList<>(List.of(opening.get()));

    assertThat(HeapHeld.by(() -> open.add(opening.get()))).isLessThan(LONG_BYTES / 2);
    open.forEach(QueryCursor::close);
  }

  @Test
  void aLongBlockIsCharged() {
    flush("s: '" + "x".repeat(LONG_BYTES) + "'");
    String stages = "[{$match: {absent: 1}}]";
    aggregate(stages, new CountingOperation(8L * LONG_BYTES)).close();
    failsWith(146, stages, () -> aggregate(stages, new CountingOperation(LONG_BYTES)));
  }

  @Test
  void skippingAWideBlockIsCountedAsWork() {
    flush(list(2000, "f#: 1"));
    String conditions = list(1000, "{f1999: {$gte: -#}}");
    assertThat(checksOf("[{$match: {$and: [" + conditions + ", {zz: {$gt: 0}}]}}]"))
        .isGreaterThan(50);
  }

  @Test
  void groupingLongMeasurementsIsCountedAsWork() {
    flush(list(10_000, "f#: #"));
    assertThat(checksOf("[{$group: {_id: null, " + list(200, "a#: {$sum: '$zz#'}") + "}}]"))
        .isGreaterThan(100);
  }
}
