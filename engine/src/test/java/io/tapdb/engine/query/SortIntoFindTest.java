// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.ExaminedWork;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindRequest;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortIntoFindTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{key: {y: 1, x: 1}}",
        "{key: {'$**': 1}}",
        "{key: {x: 1}, hidden: true}",
        "{key: {x: 1}, sparse: true}",
        "{key: {x: 1, y: 1}}",
        "{key: {x: 'hashed'}}",
        "{key: {x: 1, _id: -1}, collation: {locale: 'en'}}"
      })
  void aSortKeepsItsLimitBesideAnIndexThatGivesNoOrder(String index) {
    TestEngine engine = new TestEngine();
    engine.insert(
        IntStream.range(0, 300)
            .mapToObj(i -> Json.parse("{_id: %d, x: %d, y: 1, l: [1]}".formatted(i, i)))
            .toList());
    engine.createIndex(index);
    Value stages =
        Json.parse("{p: [{$unwind: '$l'}, {$sort: {x: 1, _id: -1}}, {$limit: 2}]}").get("p");
    FindRequest.Options littleMemory = new FindRequest.Options(false, false, true, 4096);
    AggregateRequest request =
        new AggregateRequest(TestEngine.COLL, stages, Value.MISSING, Doc.EMPTY, littleMemory);
    assertThat(new ExaminedWork().aggregate(engine, request)).hasSize(2);
  }
}
