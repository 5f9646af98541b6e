// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.query.Validation;
import io.tapdb.oplog.OpTime;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The findings of a validation for an index that does not match the documents. */
class DamagedIndexTest {
  private final LaneScene scene = new LaneScene().create("{key: {a: 1}, name: 'a_1'}");

  private Doc validate() {
    try (ReadView view = scene.catalogs.readView(scene.store.open())) {
      CollectionEntry collection = view.find(LaneScene.COLL);
      return Validation.run(
          collection, view, new ParseContext(Operation.UNSTOPPABLE, 0, new Random(0)));
    }
  }

  /** Adds or removes the keys of a document without the engine's knowledge. */
  private void change(boolean add, String document, long recordId) {
    IndexEntry index = scene.catalogs.newest().find(LaneScene.COLL).indexes().getLast();
    OpTime next = new OpTime(scene.store.published().timestamp() + 1, 3);
    for (IndexKeys.Key key : index.keysOf(Json.parse(document)).keys()) {
      KeyChange change =
          add
              ? KeyChange.add(index.table(), key.bytes(), key.types(), false)
              : KeyChange.remove(index.table(), key.bytes());
      change.assign(recordId);
      scene.store.put(change.table(), change.key(), next, change.value());
    }
    scene.store.publish(next);
  }

  @Test
  void keysThatFitAreValidInWhateverOrderTheyStand() {
    scene.insert("{_id: 1, a: [5, 3, 'x']}");
    scene.insert("{_id: 2, a: [4, 3]}");
    Doc report = validate();
    assertThat(report.get("valid").bool()).as("%s", report).isTrue();
    assertThat(report.get("keysPerIndex").doc().get("a_1").int64()).isEqualTo(5);
  }

  @Test
  void aKeyThatLeadsToAnotherRecordIsFoundThoughTheirNumberIsRight() {
    scene.insert("{_id: 1, a: 5}");
    scene.insert("{_id: 2, a: 6}");
    change(false, "{a: 5}", 1);
    change(true, "{a: 5}", 2);
    Doc report = validate();
    assertThat(report.get("valid").bool()).isFalse();
    assertThat(report.get("errors").doc().get("0").string())
        .isEqualTo("index 'a_1' lacks a key of record 1");
    assertThat(report.get("missingIndexEntries").toString()).contains("\"recordId\": 1");
    assertThat(report.get("extraIndexEntries").toString())
        .isEqualTo("[{\"indexName\": \"a_1\", \"recordId\": 2}]");
    assertThat(report.get("indexDetails").toString())
        .isEqualTo("{\"_id_\": {\"valid\": true}, \"a_1\": {\"valid\": false}}");
  }

  @Test
  void aKeyTooManyIsCounted() {
    scene.insert("{_id: 1, a: 5}");
    change(true, "{a: 7}", 1);
    assertThat(validate().get("errors").doc().get("0").string())
        .isEqualTo("index 'a_1' has 2 keys, but the documents have 1");
  }
}
