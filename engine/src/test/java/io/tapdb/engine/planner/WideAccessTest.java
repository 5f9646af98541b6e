// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.KeyRequest;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Where the plans that MongoDB does not have would give other answers. */
class WideAccessTest {
  private final TestEngine engine = new TestEngine();

  private void fill() {
    engine.insert(
        IntStream.range(0, 240)
            .mapToObj(i -> Json.parse("{_id: %d, a: %d, b: %d}".formatted(i, i % 2, i / 4)))
            .toList());
    engine.createIndex("{key: {a: 1, b: 1}}");
  }

  @Test
  void aQueryForIndexKeysGetsThemThoughAScanIsCheaper() {
    fill();
    FindRequest plain = TestEngine.query("{a: {$ne: 5}}");
    KeyRequest keys = new KeyRequest(Doc.EMPTY, Doc.EMPTY, true, false);
    assertThat(
            engine.find(
                FindRequest.of(TestEngine.COLL, plain.filter(), plain.options().withKeys(keys))))
        .hasSize(240)
        .doesNotContain("{}");
    assertThat(engine.find(plain.withProjection(Json.parse("{_id: 0, k: {$meta: 'indexKey'}}"))))
        .allMatch(found -> found.contains("\"k\""));
  }

  @Test
  void aConditionGuardsAnExpressionWrittenBeforeIt() {
    fill();
    engine.update("{_id: {$gt: 5}}", "{$set: {a: 1}}", true, false);
    assertThat(engine.find("{$expr: {$gt: [{$divide: [1, '$a']}, 0]}, a: {$ne: 0}}")).hasSize(237);
  }

  @Test
  void aCappedCollectionKeepsTheOrderOfInsertion() {
    engine.create("{capped: true, size: 1000000}");
    fill();
    assertThat(engine.find("{b: 7}"))
        .extracting(found -> Json.parse(found).get("_id").int32())
        .containsExactly(28, 29, 30, 31);
  }
}
