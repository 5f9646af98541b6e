// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import static io.tapdb.document.QueryFixture.failsWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryFixture;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What searches do with input that is many times the usual size. */
class SearchLimitsTest {
  private final Searches db = new Searches();

  private void fill(int documents, IntFunction<String> fields) {
    db.insert(
        IntStream.range(0, documents)
            .mapToObj(id -> "{_id: " + id + ", " + fields.apply(id) + "}")
            .toArray(String[]::new));
  }

  @Test
  void manyLargeDocumentsAtOnePlaceAreReadAgainInTheirTurn() {
    String filler = "x".repeat(9000);
    fill(150, id -> "g: [5, 5], filler: '" + filler + "'");
    db.index("{g: '2dsphere'}");
    FindRequest request = TestEngine.query("{g: {$nearSphere: [5, 6]}}");
    try (QueryCursor cursor =
        db.engine.engine().reads().find(request, false, Operation.UNSTOPPABLE)) {
      assertThat(Searches.batch(cursor, 1)).hasSize(1);
      assertThat(cursor.heldBytes()).isLessThan(150L * filler.length());
    }
    assertThat(Searches.ids(db.find(request))).isEqualTo(IntStream.range(0, 150).boxed().toList());
  }

  @Test
  void aSearchByDistanceKeepsToTheMemoryLimitOfItsQuery() {
    fill(400, id -> "a: " + id + ", g: [" + id / 10.0 + ", 5]");
    db.index("{a: 1, g: '2dsphere'}");
    FindRequest request =
        FindRequest.of(
            TestEngine.COLL,
            QueryFixture.doc("{g: {$nearSphere: [0, 0]}}"),
            new FindRequest.Options(false, false, true, 16_000));
    failsWith(146, "everything is read first", () -> db.find(request));
    db.index("{g: '2dsphere'}");
    assertThat(db.find(request)).hasSize(400);
  }

  @Test
  void tooManySumsGiveWayToScoresFromTheText() {
    fill(300, id -> "s: '" + "tea ".repeat(id % 4) + "cake ".repeat(id % 3) + "milk'");
    db.index("{s: 'text'}");
    String filter = "{$text: {$search: 'tea cake'}}";
    Doc score = QueryFixture.doc("{score: {$meta: 'textScore'}}");
    FindRequest roomy = TestEngine.query(filter).withProjection(score);
    FindRequest tight =
        FindRequest.of(
                TestEngine.COLL, roomy.filter(), new FindRequest.Options(false, false, true, 1000))
            .withProjection(score);
    assertThat(db.engine.find(tight))
        .hasSize(275)
        .containsExactlyInAnyOrderElementsOf(db.engine.find(roomy));
    assertThat(db.examined(tight, "totalKeysExamined"))
        .isGreaterThan(db.examined(roomy, "totalKeysExamined"));
  }

  @Test
  void aSearchMayHaveManyWords() {
    String words =
        IntStream.range(0, 20_000).mapToObj(i -> "w" + i).collect(Collectors.joining(" "));
    db.index("{s: 'text'}", "default_language: 'none'").insert("{_id: 1, s: 'w7 other'}");
    Searches.assertRows(
        db.find("{$text: {$search: '" + words + "'}}", "{_id: 1, x: {$meta: 'textScore'}}", "{}"),
        "{_id: 1, x: 0.75}");
  }

  @Test
  void aLongPrefixIsNotRepeatedForEveryTerm() {
    String words = IntStream.range(0, 100).mapToObj(i -> "w" + i).collect(Collectors.joining(" "));
    db.index("{k: 1, s: 'text'}");
    failsWith(
        201,
        "100 MB of keys",
        () -> db.insert("{k: '" + "x".repeat(1 << 20) + "', s: '" + words + "'}"));
  }
}
