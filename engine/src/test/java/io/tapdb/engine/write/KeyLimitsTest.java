// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static io.tapdb.document.QueryFixture.failsWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.catalog.IndexEntry;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Documents whose index keys are far larger than they are. */
class KeyLimitsTest {
  private static final String INDEX = "{key: {s: 1, a: 1}, name: 'i'}";
  private final TestEngine engine = new TestEngine();

  /** A document with a key of one MiB for each element. */
  private static Doc withKeys(int id, int elements) {
    DocWriter array = DocWriter.array();
    IntStream.range(0, elements).forEach(i -> array.add(Value.of(i)));
    return new DocWriter()
        .put("_id", id)
        .put("s", "x".repeat(1 << 20))
        .put("a", array.buildArray())
        .build();
  }

  @Test
  void aWriteWithTooLargeKeysIsRefused() {
    engine.createIndex(INDEX);
    assertThat(engine.insert(List.of(withKeys(1, 100_000), withKeys(2, 1))).errors().toString())
        .contains("64 MiB");
    engine.insert(List.of(withKeys(3, 1)));
    String grow = "{$set: {a: " + IntStream.range(0, 10_000).boxed().toList() + "}}";
    failsWith(201, "64 MiB", () -> engine.update("{}", grow, false, false));
    assertThat(engine.problems()).isEmpty();
  }

  @Test
  void soIsAnIndexOverSuchADocument() {
    engine.insert(List.of(withKeys(1, 100_000)));
    failsWith(201, "64 MiB", () -> engine.createIndex(INDEX));
    assertThat(engine.delete("{}", false)).isEqualTo(1);
  }

  @Test
  void whatIsCommittedKeepsItsKeysWhateverTheirSize() {
    assertThat(IndexEntry.of(Json.parse(INDEX), 1, false).keysOf(withKeys(1, 70)).keys())
        .hasSize(70);
  }

  @Test
  void aWildcardIndexRefusesAnEndlessPath() {
    engine.createIndex("{key: {'$**': 1}}");
    assertThat(engine.insert("{" + "n".repeat(70_000) + ": {a: 1}}").errors().toString())
        .contains("a path in a wildcard index");
  }
}
