// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.ExaminedWork;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** A collection of 800 documents, and a check of what a query examines and finds in it. */
abstract class WorkFixture {
  private static final Value NATURAL = Value.of(Json.parse("{$natural: 1}"));

  final TestEngine engine = new TestEngine();

  @BeforeEach
  void fill() {
    engine.insert(IntStream.range(0, 800).mapToObj(WorkFixture::document).toList());
  }

  private static Doc document(int i) {
    return Json.parse(
        """
        {_id: %d, zone: %d, at: %d, name: 'Name%d', gone: %s, %s tags: [%s],
         items: [{k: %d, v: %d}, {k: 9, v: 900}], x: %d}
        """
            .formatted(
                i,
                i % 4,
                i,
                i,
                i % 100 == 0 ? i : null,
                i % 100 == 0 ? "rare: " + i + "," : "",
                i % 100 == 0 ? "'stock', 'gold'" : i % 2 == 0 ? "'stock'" : "",
                i % 3,
                i,
                i % 10));
  }

  void index(String... keys) {
    Stream.of(keys).forEach(key -> engine.createIndex("{key: " + key + "}"));
  }

  /** Table rows: the filter, the number of results, the most keys, the most documents. */
  void examines(String text, UnaryOperator<FindRequest> options) {
    for (String[] row : table(text)) {
      FindRequest request = options.apply(TestEngine.query(row[0]));
      ExaminedWork work = new ExaminedWork();
      assertThat(work.find(engine, request))
          .as(row[0])
          .hasSize(Integer.parseInt(row[1]))
          .containsExactlyInAnyOrderElementsOf(engine.find(request.withHint(NATURAL)));
      assertThat(work.keys).as("keys of " + row[0]).isLessThanOrEqualTo(Long.parseLong(row[2]));
      assertThat(work.documents).as(row[0]).isLessThanOrEqualTo(Long.parseLong(row[3]));
    }
  }

  void examines(String text) {
    examines(text, request -> request);
  }

  static UnaryOperator<FindRequest> top(int count, String sort) {
    return request -> request.withSort(Json.parse(sort)).withWindow(0, count);
  }
}
