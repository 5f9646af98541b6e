// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import static io.tapdb.document.QueryFixture.context;
import static io.tapdb.document.QueryFixture.doc;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.BatchWork;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BatchFilterTest {
  /** Counts its vectors, and the fields that are read row by row. */
  private static final class Documents extends Batch {
    private final List<Doc> rows;
    private int vectors;
    private int singleFields;

    Documents(List<Doc> rows) {
      super(rows.size(), BatchWork.prepaid(Operation.UNSTOPPABLE));
      this.rows = rows;
    }

    @Override
    protected ValueVector read(FieldPath path) {
      vectors++;
      return ValueVector.at(path, size(), row -> rows.get(row).get(path.first()));
    }

    @Override
    public Value field(String name, int row) {
      singleFields++;
      return rows.get(row).get(name);
    }
  }

  @Test
  void batchesMatchAsTheirRowsDo() {
    Seeds.forEach(
        1000,
        random -> {
          RandomQuery queries = new RandomQuery(random);
          Doc text = queries.filter(2);
          Filter filter = Filters.parse(text, context());
          List<Doc> rows =
              Stream.generate(() -> queries.document(3)).limit(random.nextInt(1, 20)).toList();

          assertThat(filter.matching(new Documents(rows)))
              .as("%s on %s", text, rows)
              .isEqualTo(Selections.where(rows.size(), row -> filter.matches(rows.get(row))));
        });
  }

  @Test
  void pathThroughAnArrayMakesNoDocuments() {
    Documents batch =
        new Documents(
            List.of(
                doc("{a: {b: [{c: 1}, {c: 2}]}}"),
                doc("{a: {b: {c: 2}}}"),
                doc("{a: {b: [{c: 3}]}}"),
                doc("{a: 2}")));

    assertThat(Filters.parse(doc("{'a.b.c': 2}"), context()).matching(batch)).containsExactly(0, 1);
    assertThat(batch.singleFields).isZero();
  }

  @Test
  void longPathTakesFewPasses() {
    Documents batch = new Documents(List.of(doc("{a: 1}"), doc("{a: [{a: 1}]}")));
    Filter filter = Filters.parse(doc("{'a" + ".a".repeat(150) + "': null}"), context());

    assertThat(filter.matching(batch)).containsExactly(0, 1);
    assertThat(batch.vectors).isLessThan(10);
  }
}
