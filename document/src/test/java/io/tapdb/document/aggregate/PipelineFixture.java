// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.table;
import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.CountingOperation;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryFixture;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.sort.Spill;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs pipelines over documents in memory, and counts rows that were not closed. */
final class PipelineFixture {
  private final Map<String, List<Doc>> collections = new HashMap<>();
  private final Operation operation = new CountingOperation(Long.MAX_VALUE);
  private int open;
  private int reads;

  /** Adds a collection that stages can read. */
  PipelineFixture with(String name, String documents) {
    collections.put(name, documents(documents));
    return this;
  }

  static List<Doc> documents(String json) {
    List<Doc> documents = new ArrayList<>();
    FieldCursor element = value(json).doc().fields();
    while (element.next()) {
      documents.add(element.value().doc());
    }
    return documents;
  }

  static PipelineContext parsing() {
    return new PipelineContext(QueryFixture.context(), Map.of());
  }

  static Pipeline parse(String stages) {
    return Pipeline.parse(value(stages), parsing());
  }

  Rows rows(List<Doc> documents) {
    open++;
    Rows rows = new ListRows(documents);
    return new Rows() {
      @Override
      public Doc next() {
        return rows.next();
      }

      @Override
      public void close() {
        open--;
      }
    };
  }

  StageContext context(long memoryBytes, Spill spill) {
    return new StageContext(operation, memoryBytes, spill, Seeds.random(5), this::read);
  }

  private StageContext roomy() {
    return context(StageContext.DEFAULT_MEMORY_BYTES, null);
  }

  private Rows read(String collection, Pipeline pipeline) {
    reads++;
    return pipeline.run(rows(collections.getOrDefault(collection, List.of())), roomy());
  }

  int open() {
    return open;
  }

  /** What the stages that run in its contexts hold. */
  long heldBytes() {
    return operation.queryMemory().bytes();
  }

  int reads() {
    return reads;
  }

  List<Doc> run(Pipeline pipeline, List<Doc> input, StageContext context) {
    List<Doc> output = new ArrayList<>();
    try (Rows rows = pipeline.run(rows(input), context)) {
      for (Doc row = rows.next(); row != null; row = rows.next()) {
        output.add(row);
      }
      assertThat(rows.next()).isNull();
    }
    assertThat(open).as("rows left open").isZero();
    assertThat(heldBytes()).as("memory left").isZero();
    return output;
  }

  List<Doc> run(String stages, String input) {
    return run(parse(stages), documents(input), roomy());
  }

  /** Table rows: the stages, the input documents, the output documents. */
  void gives(String text) {
    for (String[] row : table(text)) {
      List<Doc> output = run("[" + row[0] + "]", "[" + row[1] + "]");
      List<Doc> expected = row[2].equals("none") ? List.of() : documents("[" + row[2] + "]");
      assertThat(output.stream().map(Doc::toString).toList())
          .as("%s over %s", row[0], row[1])
          .isEqualTo(expected.stream().map(Doc::toString).toList());
    }
  }
}
