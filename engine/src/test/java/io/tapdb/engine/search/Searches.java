// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import static io.tapdb.document.QueryFixture.doc;
import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Queries and pipelines written as JSON, on an engine of their own. */
final class Searches {
  final TestEngine engine = new TestEngine();

  Searches index(String key, String... options) {
    engine.createIndex(
        "{key: " + key + Stream.of(options).map(o -> ", " + o).collect(Collectors.joining()) + "}");
    return this;
  }

  Searches insert(String... documents) {
    engine
        .insert(documents)
        .errors()
        .forEach(
            failed -> {
              throw failed.error();
            });
    return this;
  }

  List<Doc> find(FindRequest request) {
    return drain(engine.engine().reads().find(request, false, Operation.UNSTOPPABLE));
  }

  List<Doc> find(String filter, String projection, String sort) {
    return find(TestEngine.query(filter).withProjection(doc(projection)).withSort(doc(sort)));
  }

  List<Integer> ids(String filter) {
    return ids(find(TestEngine.query(filter)));
  }

  static List<Integer> ids(List<Doc> documents) {
    return documents.stream().map(document -> document.get("_id").int32()).toList();
  }

  List<Doc> aggregate(String pipeline) {
    AggregateRequest request =
        new AggregateRequest(
            TestEngine.COLL,
            value(pipeline),
            Value.MISSING,
            Doc.EMPTY,
            TestEngine.query("{}").options());
    return drain(engine.engine().reads().aggregate(request, Operation.UNSTOPPABLE));
  }

  String plan(String filter) {
    return engine.plan(TestEngine.query(filter));
  }

  int examined(FindRequest request, String what) {
    return engine.explain(request).get("executionStats").doc().get(what).int32();
  }

  Doc spec(String name) {
    return engine.engine().listings().indexesOf(TestEngine.COLL).stream()
        .filter(spec -> spec.get("name").string().equals(name))
        .findFirst()
        .orElseThrow();
  }

  static List<Doc> batch(QueryCursor cursor, int documents) {
    DocWriter array = DocWriter.array();
    cursor.fill(array, new QueryCursor.Batch(documents, 1 << 20), Operation.UNSTOPPABLE);
    cursor.detach();
    List<Doc> found = new ArrayList<>();
    FieldCursor each = array.buildArray().doc().fields();
    while (each.next()) {
      found.add(each.value().doc().detached());
    }
    return found;
  }

  /** Reads a cursor to its end in small batches, and closes it. */
  static List<Doc> drain(QueryCursor cursor) {
    try (cursor) {
      List<Doc> found = new ArrayList<>();
      while (!cursor.isExhausted()) {
        found.addAll(batch(cursor, 7));
      }
      return found;
    }
  }

  static void assertRows(List<Doc> rows, String... expected) {
    assertThat(rows.stream().map(Doc::toString))
        .containsExactlyElementsOf(Stream.of(expected).map(json -> doc(json).toString()).toList());
  }
}
