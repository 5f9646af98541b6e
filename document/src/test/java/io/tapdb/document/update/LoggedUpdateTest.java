// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Goal: logged updates give the origin's bytes, also on a document that already has some of them.
 */
class LoggedUpdateTest {
  /** The results are those of {@code applyOps} in MongoDB 8.0.23. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      a: 1, b: 1 | {$v: 2, diff: {u: {a: 2}, i: {z: 1, c: 1}}} | a: 2, b: 1, z: 1, c: 1
      a: 1, b: 1 | {$v: 2, diff: {i: {a: 1}}} | b: 1, a: 1
      a: 1 | {$v: 2, diff: {d: {x: false}, u: {c: 2}, i: {b: 1}}} | a: 1, c: 2, b: 1
      'a.b': 1, a: {b: 1} | {$v: 2, diff: {d: {'a.b': false}}} | a: {b: 1}
      '': {$x: 1} | {$v: 2, diff: {s: {u: {$x: 2}}}} | '': {$x: 2}
      a: [1] | {$v: 2, diff: {sa: {a: true, u3: 4}}} | a: [1, null, null, 4]
      a: [{}, 2] | {$v: 2, diff: {sa: {a: true, l: 1, s0: {i: {b: 1}}}}} | a: [{b: 1}]
      a: [1] | {$v: 2, diff: {sa: {a: true, l: 3}}} | a: [1, null, null]
      a: 1 | {$v: 2, diff: {sc: {u: {b: 1}}}} | a: 1
      a: 1 | {$v: 2, diff: {sa: {u: {b: 1}}}} | a: null
      a: [1] | {$v: 2, diff: {sa: {u: {b: 1}}}} | a: null
      a: {b: 1} | {$v: 2, diff: {sa: {a: true, u0: 2}}} | a: null
      a: [1, 2] | {$v: 2, diff: {sa: {a: true, s0: {i: {b: 1}}, s3: {i: {b: 1}}}}} | a: [null, 2, null, null]
      a: 1 | {$v: 1, $set: {'z.0': 1, a: 2}} | a: 2, z: {'0': 1}
      a: [1], b: 1 | {$v: 1, $set: {'a.2.c': 1}, $unset: {b: true}} | a: [1, null, {c: 1}]
      a: [1, 2] | {$v: 1, $unset: {'a.0': true, 'a.5': true, 'x.y': true}} | a: [null, 2]
      a: 1 | {$v: 1, $set: {'a.x': 1, c: 1}} | a: 1, c: 1
      """)
  void anUpdateIsApplied(String before, String update, String after) {
    assertThat(LoggedUpdate.apply(Json.parse("{_id: 1, " + before + "}"), Json.parse(update)))
        .hasToString(Json.parse("{_id: 1, " + after + "}").toString());
  }

  /** MongoDB's primary changes only the first, though its {@code applyOps} changes them all. */
  @Test
  void ofFieldsWithOneNameOnlyTheFirstChanges() {
    Doc twice = new DocWriter().put("_id", 1).put("a", 1).put("a", 2).build();
    assertThat(LoggedUpdate.apply(twice, logged(Json.parse("{d: {a: false}}"))))
        .hasToString("{\"_id\": 1, \"a\": 2}");
    assertThat(LoggedUpdate.apply(twice, logged(Json.parse("{u: {a: 3}}"))))
        .hasToString("{\"_id\": 1, \"a\": 3, \"a\": 2}");
  }

  private static Doc logged(Doc diff) {
    return new DocWriter().put("$v", 2).put("diff", diff).build();
  }

  @Test
  void aHistoryLeadsToItsEndFromEachOfItsVersions() {
    Seeds.forEach(
        200,
        random -> {
          List<Doc> versions = Stream.generate(() -> document(random, 2)).limit(5).toList();
          for (Doc copied : versions) {
            Doc result = copied;
            for (int i = 1; i < versions.size(); i++) {
              Doc diff = DocDiff.between(versions.get(i - 1), versions.get(i));
              result = diff == null ? versions.get(i) : LoggedUpdate.apply(result, logged(diff));
            }
            assertThat(result.sameBytes(versions.getLast()))
                .as("%s from %s", versions, copied)
                .isTrue();
          }
        });
  }

  private static Doc document(RandomGenerator random, int depth) {
    Map<String, Value> fields = new LinkedHashMap<>();
    // makes a diff shorter than the document
    fields.put("pad", Value.of("p".repeat(100)));
    random.ints(4, 0, 3).forEach(name -> fields.put("f" + name, value(random, depth)));
    DocWriter document = new DocWriter();
    fields.forEach(document::put);
    return document.build();
  }

  private static Value value(RandomGenerator random, int depth) {
    return switch (depth == 0 ? 0 : random.nextInt(3)) {
      case 0 -> Value.of(random.nextInt(2));
      case 1 -> Value.of(document(random, depth - 1));
      default ->
          Value.arrayOf(
              Stream.generate(() -> value(random, depth - 1)).limit(random.nextInt(4)).toList());
    };
  }
}
