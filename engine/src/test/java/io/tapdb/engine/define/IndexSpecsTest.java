// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.CatalogChanges;
import io.tapdb.engine.TestEngine;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IndexSpecsTest {
  private final TestEngine engine = new TestEngine();
  private final Definer definer = new Definer(engine);

  @Test
  void specificationsAreStoredInOneForm() {
    for (String[] row :
        table(
            """
            {key: {a: 1}} | {v: 2, key: {a: 1}, name: "a_1"}
            {key: {a: -1}, name: "n", v: 2} | {v: 2, key: {a: -1}, name: "n"}
            {key: {a: 1, b: -1}, background: true, ns: "x.y"} | {v: 2, key: {a: 1, b: -1}, name: "a_1_b_-1", background: true}
            {key: {"a.b": 1.0}, unique: true} | {v: 2, key: {"a.b": 1.0}, name: "a.b_1", unique: true}
            {key: {a: NumberLong(1)}, unique: 1, sparse: 2.5} | {v: 2, key: {a: NumberLong(1)}, name: "a_1", unique: true, sparse: true}
            {key: {a: 1}, unique: false, sparse: 0, hidden: false} | {v: 2, key: {a: 1}, name: "a_1", sparse: false}
            {key: {a: 1}, hidden: true} | {v: 2, key: {a: 1}, name: "a_1", hidden: true}
            {key: {a: 1}, expireAfterSeconds: 0} | {v: 2, key: {a: 1}, name: "a_1", expireAfterSeconds: 0}
            {key: {a: 1}, expireAfterSeconds: 60.7} | {v: 2, key: {a: 1}, name: "a_1", expireAfterSeconds: 60}
            {key: {a: 1}, expireAfterSeconds: NumberLong(2147483647)} | {v: 2, key: {a: 1}, name: "a_1", expireAfterSeconds: 2147483647}
            {key: {"0": 1, "a.0.b": 1}} | {v: 2, key: {"0": 1, "a.0.b": 1}, name: "0_1_a.0.b_1"}
            """)) {
      assertThat(IndexSpecs.check(Json.parse(row[0])).toString())
          .as(row[0])
          .isEqualTo(Json.parse(row[1]).toString());
    }
  }

  @Test
  void malformedSpecificationsAreRefusedWithTheirReason() {
    for (String[] row :
        table(
            """
            {} | 9 | The 'key' field is a required property of an index specification
            {key: 1} | 14 | 'key' is the wrong type
            {key: [1]} | 14 | 'key' is the wrong type
            {key: {}} | 67 | an index key has 1 to 32 fields, not 0
            {key: {a: 0}} | 67 | must be numbers other than 0, but 'a' is 0
            {key: {a: NaN}} | 67 | must be numbers other than 0, but 'a' is {
            {key: {a: null}} | 67 | must be numbers other than 0, but 'a' is null
            {key: {a: true}} | 67 | must be numbers other than 0, but 'a' is true
            {key: {a: 1, b: {}}} | 67 | must be numbers other than 0, but 'b' is {}
            {key: {a: "3d"}} | 67 | Unknown index plugin '3d' in field 'a'
            {key: {a: ""}} | 67 | Unknown index plugin '' in field 'a'
            {key: {"": 1}} | 67 | Index keys cannot contain an empty field: ''
            {key: {"a.": 1}} | 67 | Index keys cannot contain an empty field: 'a.'
            {key: {"a..b": 1}} | 67 | Index keys cannot contain an empty field: 'a..b'
            {key: {"$a": 1}} | 67 | Index key contains an illegal field name: '$a'
            {key: {"a.$b": 1}} | 67 | Index key contains an illegal field name: 'a.$b'
            {key: {a: 1}, name: ""} | 67 | must be a string that is not empty
            {key: {a: 1}, name: 1} | 14 | must be a string that is not empty
            {key: {a: 1}, name: null} | 14 | must be a string that is not empty
            {key: {a: 1}, name: "*"} | 2 | The index name '*' is not valid.
            {key: {a: 1}, v: 3} | 67 | the version 'v' of an index is 1 or 2, not 3
            {key: {a: 1}, v: "2"} | 14 | the version 'v' of an index is 1 or 2
            {key: {a: 1}, unique: "yes"} | 14 | 'unique' is the wrong type
            {key: {a: 1}, sparse: {}} | 14 | expected type 'bool'
            {key: {a: 1}, hidden: "no"} | 14 | 'hidden' is the wrong type
            {key: {a: 1}, expireAfterSeconds: "60"} | 67 | TTL index 'expireAfterSeconds' option must be numeric
            {key: {a: 1}, expireAfterSeconds: -1} | 67 | must be within 0 and 2147483647
            {key: {a: 1}, expireAfterSeconds: NumberLong(2147483648)} | 67 | must be within 0 and 2147483647
            {key: {a: 1, b: 1}, expireAfterSeconds: 1} | 67 | TTL indexes are single-field indexes
            {key: {_id: 1}, expireAfterSeconds: 1} | 197 | not valid for an _id index
            {key: {a: 1}, collation: {locale: "xx"}} | 2 | collation
            {key: {a: 1}, foo: 1} | 197 | The field 'foo' is not valid for an index specification
            {key: {a: 1}, Unique: true} | 197 | The field 'Unique' is not valid for an index specification
            """)) {
      String message =
          failsWith(Integer.parseInt(row[1]), row[0], () -> IndexSpecs.check(Json.parse(row[0])));
      assertThat(message).as(row[0]).contains(row[2]);
    }
  }

  private static String keyOf(int fields) {
    return IntStream.range(0, fields)
        .mapToObj(i -> "f" + i + ": 1")
        .collect(Collectors.joining(", ", "{key: {", "}, name: 'many'}"));
  }

  @Test
  void aNameHasNoNul() {
    failsWith(67, "NUL", () -> engine.createIndex("{key: {a: 1}, name: 'a\\u0000b'}"));
  }

  @Test
  void anIndexHasAtMost32Fields() {
    engine.createIndex(keyOf(32));
    assertThat(definer.names()).containsExactly("_id_", "many");
    assertThat(failsWith(13103, "33", () -> engine.createIndex(keyOf(33))))
        .isEqualTo("an index key has 1 to 32 fields, not 33");
  }

  @Test
  void aCollectionHasAtMost64Indexes() {
    for (int i = 0; i < 63; i++) {
      CatalogChanges.Created created = engine.createIndex("{key: {f" + i + ": 1}}");
      assertThat(created).isEqualTo(new CatalogChanges.Created(i + 1, i + 2, i == 0));
    }
    assertThat(failsWith(67, "65th", () -> engine.createIndex("{key: {z: 1}}")))
        .contains("add index fails, too many indexes for test.c");
    // an existing index does not count again
    assertThat(engine.createIndex("{key: {f7: 1}}"))
        .isEqualTo(new CatalogChanges.Created(64, 64, false));
    engine.dropIndex("f7_1");
    assertThat(engine.createIndex("{key: {z: 1}}"))
        .isEqualTo(new CatalogChanges.Created(63, 64, false));
  }

  @Test
  void anIndexThatIsThereConflictsUnlessItIsTheSame() {
    engine.createIndex("{key: {a: 1}}");
    engine.createIndex("{key: {b: 1}, name: 'uniq', unique: true}");
    engine.createIndex("{key: {t: 1}, expireAfterSeconds: 10}");
    for (String[] row :
        table(
            """
            {key: {a: 1}, name: "other"} | 85 | Index already exists with a different name: a_1
            {key: {a: 1}, name: "other", hidden: true} | 85 | Index already exists with a different name: a_1
            {key: {a: 1}, name: "x", expireAfterSeconds: 5} | 85 | with a different name and options
            {key: {a: 1}, unique: true} | 86 | An existing index has the same name as the requested index
            {key: {a: 1}, sparse: true} | 86 | An existing index has the same name as the requested index
            {key: {a: 1}, name: "uniq"} | 86 | An existing index has the same name as the requested index
            {key: {c: 1}, name: "a_1"} | 86 | An existing index has the same name as the requested index
            {key: {a: -1}, name: "a_1"} | 86 | An existing index has the same name as the requested index
            {key: {b: 1}, name: "uniq"} | 86 | An existing index has the same name as the requested index
            {key: {t: 1}, expireAfterSeconds: 11} | 85 | with the same name but different options
            {key: {t: 1}} | 85 | with the same name but different options
            """)) {
      String message =
          failsWith(Integer.parseInt(row[1]), row[0], () -> engine.createIndex(row[0]));
      assertThat(message).as(row[0]).contains(row[2]);
    }
    assertThat(engine.createIndex("{key: {a: 1.0}, sparse: false}").after()).isEqualTo(4);
    assertThat(engine.createIndex("{key: {a: 1}, hidden: true}").after()).isEqualTo(4);
    assertThat(engine.createIndex("{key: {a: -1}}").after()).isEqualTo(5);
    assertThat(definer.names()).containsExactly("_id_", "a_1", "uniq", "t_1", "a_-1");
  }

  @Test
  void beingUniqueOrSparseTellsIndexesOnOneKeyApart() {
    engine.insert("{_id: 1, a: 1}", "{_id: 2, a: 2}", "{_id: 3, a: null}");
    engine.createIndex("{key: {a: 1}, name: 'sparse', sparse: true}");
    engine.createIndex("{key: {a: 1}, name: 'unique', unique: true}");
    engine.createIndex("{key: {a: 1}}");
    assertThat(engine.createIndex("{key: {a: 1}, name: 'both', unique: true, sparse: true}"))
        .isEqualTo(new CatalogChanges.Created(4, 5, false));
    assertThat(definer.names()).containsExactly("_id_", "sparse", "unique", "a_1", "both");

    assertThat(engine.insert("{_id: 4, a: 2}").errors()).hasSize(1);
    engine.insert("{_id: 5}");
    assertThat(engine.insert("{_id: 6, a: null}").errors()).hasSize(1);
    // the sparse ones do not contain the document without the field
    assertThat(engine.find(TestEngine.query("{}").withSort(Json.parse("{a: 1}")))).hasSize(3);

    assertThat(failsWith(181, "drop", () -> definer.dropIndexes("{a: 1}")))
        .isEqualTo(
            "4 indexes found for key: {\"a\": 1}, identify by name instead. Conflicting indexes:"
                + " sparse, unique");
    assertThat(
            failsWith(
                181,
                "collMod",
                () -> definer.modify("{index: {keyPattern: {a: 1}, hidden: true}}")))
        .contains("matches 4 indexes, must use index name");
    assertThat(
            failsWith(
                27,
                "hint",
                () ->
                    engine.find(
                        TestEngine.query("{a: 1}").withHint(Value.of(Json.parse("{a: 1}"))))))
        .contains("Hint matched multiple indexes, must hint by index name");
    definer.dropIndexes("['sparse', 'unique', 'both']");
    assertThat(definer.dropIndexes("{a: 1}")).isEqualTo(2);
  }

  @Test
  void theIndexOnIdIsThereAlready() {
    assertThat(engine.createIndex("{key: {_id: 1}}"))
        .isEqualTo(new CatalogChanges.Created(1, 1, true));
    assertThat(engine.createIndex("{key: {_id: 1}, name: '_id_'}").after()).isEqualTo(1);
    // the name that some clients send
    assertThat(engine.createIndex("{key: {_id: 1}, name: '_id_1'}").after()).isEqualTo(1);
    assertThat(definer.names()).containsExactly("_id_");
    assertThat(engine.createIndex("{key: {_id: 1, a: 1}}").after()).isEqualTo(2);
  }

  @Test
  void theNameOfTheIndexOnIdIsReserved() {
    assertThat(failsWith(2, "name", () -> engine.createIndex("{key: {a: 1}, name: '_id_'}")))
        .contains("The index name '_id_' is reserved for the _id index")
        .contains("must have key pattern {_id: 1}");
  }

  @Test
  void theIndexOnIdTakesNoOptions() {
    for (String option : new String[] {"unique", "sparse", "hidden"}) {
      assertThat(
              failsWith(
                  197, option, () -> engine.createIndex("{key: {_id: 1}, " + option + ": true}")))
          .contains("The field '" + option + "' is not valid for an _id index specification");
    }
  }
}
