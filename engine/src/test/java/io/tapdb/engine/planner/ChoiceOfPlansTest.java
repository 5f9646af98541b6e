// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.ExaminedWork;
import io.tapdb.engine.TestEngine;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queries whose plans follow from the prices and rules of ADR 51. */
class ChoiceOfPlansTest {
  private static final TestEngine ENGINE = new TestEngine();

  @BeforeAll
  static void fill() {
    ENGINE.insert(
        IntStream.range(0, 6000)
            .mapToObj(
                i ->
                    new DocWriter()
                        .put("_id", i)
                        .put("user", i % 600)
                        .put("state", i % 100 == 0 ? "new" : "done")
                        .put("zone", i % 4)
                        .put("at", i)
                        .put("total", i * 7 % 1000)
                        .build())
            .toList());
    Stream.of("user: 1", "state: 1", "at: 1", "zone: 1, total: 1")
        .forEach(key -> ENGINE.createIndex("{key: {" + key + "}}"));
  }

  private static String fieldsOf(ExaminedWork work) {
    return work.plan.replaceAll("IXSCAN |\"|: 1", "") + (work.sorts ? " sorted" : "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {user: 7, state: 'done'}                                      | {}       | 0  | {user}
          {state: 'new', at: {$gte: 3000}}                              | {}       | 0  | {state}
          {state: 'done'}                                               | {at: -1} | 10 | {at}
          {user: 7}                                                     | {at: -1} | 5  | {user} sorted
          {state: {$ne: 'new'}}                                         | {}       | 0  | COLLSCAN
          {state: {$ne: 'done'}}                                        | {}       | 0  | {state}
          {total: 35}                                                   | {}       | 0  | {zone, total}
          {$or: [{user: 7, state: 'done'}, {at: {$lt: 5}, zone: 1}]}    | {}       | 0  | {user}, {at}
          {zone: 2, at: {$gte: 1000}}                                   | {at: 1}  | 0  | {zone, total} sorted
          """)
  void aFindTakesTheCheapestPlan(String filter, String sort, int limit, String plan) {
    ExaminedWork work = new ExaminedWork();
    work.find(ENGINE, TestEngine.query(filter).withSort(Json.parse(sort)).withWindow(0, limit));
    assertThat(fieldsOf(work)).isEqualTo(plan);
  }

  @Test
  void soDoesADistinct() {
    ExaminedWork work = new ExaminedWork();
    ENGINE.engine().reads().distinct(TestEngine.query("{at: {$gte: 5990}}"), "zone", work);
    assertThat(fieldsOf(work)).isEqualTo("{at}");
  }
}
