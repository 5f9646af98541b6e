// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.write.Transaction;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class NestedArraysTest {
  private static final String SPEC = "{name: 'i', key: {'a.b': 1, 'a.c': 1}}";
  private static final String FLAT = "{_id: 1, a: [{b: 1, c: 1}, {b: 2, c: 2}]}";
  private static final String NESTED = "{_id: 2, a: [{b: 1, c: 1}, {b: 2, c: [2]}]}";

  /** The length of the totals of a collection in 0.7.0. */
  private static final int OLDER_TOTALS = 44;

  private final TestEngine engine = new TestEngine();

  private static boolean nests(String path, String document) {
    IndexEntry index =
        IndexEntry.of(Json.parse("{name: 'i', key: {'" + path + "': 1}}"), 82, false);
    return index.withMultikey(index.keysOf(Json.parse(document)).multikey()).mayNestArrays(0);
  }

  private static IndexEntry index(TestEngine of) {
    return of.engine().listings().catalog(TestEngine.COLL).find(TestEngine.COLL).index("i");
  }

  private static List<Boolean> nesting(TestEngine of) {
    return List.of(index(of).mayNestArrays(0), index(of).mayNestArrays(1));
  }

  private byte[] lastRow(int table, boolean key) {
    try (StableSnapshot now = engine.base.snapshot();
        EntryCursor rows = now.scan(table, KeyRange.ALL, true)) {
      assertThat(rows.next()).isTrue();
      return key ? rows.key() : rows.value();
    }
  }

  /** The last row of a table in the stable store. */
  private byte[] stored(int table) {
    return lastRow(table, false);
  }

  private void replaceStored(int table, byte[] value) throws IOException {
    byte[] key = lastRow(table, true);
    engine.base.flush(
        new StableStore.Entries() {
          private int calls;

          @Override
          public boolean next() {
            return calls++ == 0;
          }

          @Override
          public int table() {
            return table;
          }

          @Override
          public byte[] key() {
            return key;
          }

          @Override
          public byte[] value() {
            return value;
          }
        },
        engine.base.flushed());
  }

  private void flushAndRestart() {
    engine.flushAll();
    engine.restart();
  }

  /** Stores nested arrays, and leaves the catalog as it was. */
  private void nestUnnoticed() throws IOException {
    engine.createIndex(SPEC);
    engine.insert(FLAT);
    engine.flushAll();
    byte[] before = stored(Tables.CATALOG);
    engine.insert(NESTED);
    engine.flushAll();
    replaceStored(Tables.CATALOG, before);
  }

  @Test
  void onlyASecondArrayOnThePathCounts() {
    for (String flat :
        List.of("{a: {b: 1}}", "{a: {b: [1, [2]]}}", "{a: [{b: 1}, {b: 2}, 3]}", "{a: []}")) {
      assertThat(nests("a.b", flat)).as(flat).isFalse();
    }
    for (String nested : List.of("{a: [{b: 1}, {b: [2]}]}", "{a: [{b: []}]}", "{a: [[{b: 1}]]}")) {
      assertThat(nests("a.b", nested)).as(nested).isTrue();
    }
    assertThat(nests("a.0", "{a: [1, 2]}")).isFalse();
    assertThat(nests("a.0", "{a: [[1, 2]]}")).isTrue();
    assertThat(nests("a.0.b", "{a: [{b: [1]}]}")).isTrue();
    assertThat(nests("a.b.c", "{a: [{b: {c: 1}}, {b: [{c: 1}]}]}")).isTrue();
  }

  @Test
  void writesFollowersAndRestartsKeepTheKnowledge() {
    engine.createIndex(SPEC);
    engine.insert(FLAT);
    flushAndRestart();
    assertThat(index(engine).isMultikey(1)).isTrue();
    assertThat(nesting(engine)).containsExactly(false, false);
    Transaction open = engine.begin(SessionId.of(new UUID(1, 1)), 1);
    engine.in(open).insert(NESTED);
    engine.in(null).commit(open);
    assertThat(nesting(engine)).containsExactly(false, true);
    engine.restart();
    assertThat(nesting(engine)).containsExactly(false, true);
    flushAndRestart();
    assertThat(nesting(engine)).containsExactly(false, true);
    TestEngine follower = new TestEngine();
    follower.follow();
    follower.applyAll(engine.log);
    assertThat(nesting(follower)).containsExactly(false, true);
  }

  @Test
  void aBuildLearnsIt() {
    engine.insert(FLAT, NESTED);
    engine.createIndex(SPEC);
    flushAndRestart();
    assertThat(nesting(engine)).containsExactly(false, true);
  }

  @Test
  void viewsAndOtherKindsKnowNothing() {
    IndexEntry flat = IndexEntry.of(Json.parse(SPEC), 82, false).withMultikey(1);
    assertThat(flat.seenAs(flat.fields(), 1).mayNestArrays(0)).isTrue();
    IndexEntry wildcard = IndexEntry.of(Json.parse("{name: 'w', key: {'$**': 1}}"), 82, false);
    assertThat(wildcard.seenAs(wildcard.fields(), 2).mayNestArrays(1)).isTrue();
    assertThat(IndexEntry.decode(wildcard.withMultikey(-2).encode()).multikey()).isEqualTo(-2);
  }

  @Test
  void theRowHasTheBitsOfOlderReleasesAndTheirRowsSayNothing() {
    IndexEntry index = IndexEntry.of(Json.parse(SPEC), 82, false);
    index = index.withMultikey(index.keysOf(Json.parse(NESTED)).multikey());
    assertThat(index.encode().get("multikey").int64()).isEqualTo(3);
    assertThat(IndexEntry.decode(index.encode().without("flat")).mayNestArrays(0)).isTrue();
  }

  @Test
  void aWriteOfAnOlderReleaseEndsTheKnowledgeUntilTheIndexIsBuiltAgain() throws IOException {
    nestUnnoticed();
    replaceStored(Tables.COUNTERS, Arrays.copyOf(stored(Tables.COUNTERS), OLDER_TOTALS));
    engine.restart();
    assertThat(nesting(engine)).containsExactly(true, true);
    assertThat(engine.delete("{_id: 1}", false)).isOne();
    flushAndRestart();
    assertThat(nesting(engine)).containsExactly(true, true);
    engine.createIndex("{name: 'other', key: {'a.b': 1}}");
    flushAndRestart();
    assertThat(nesting(engine)).containsExactly(true, true);
    engine.dropIndex("i");
    engine.createIndex(SPEC);
    flushAndRestart();
    assertThat(nesting(engine)).containsExactly(false, true);
  }

  @Test
  void validationFindsWrongKnowledge() throws IOException {
    engine.expectDamage();
    nestUnnoticed();
    engine.restart();
    assertThat(engine.engine().listings().validateAll(Operation.UNSTOPPABLE))
        .singleElement()
        .asString()
        .contains("index 'i' does not know of an array in record 2");
  }
}
