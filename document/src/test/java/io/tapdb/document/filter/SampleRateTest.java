// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import static io.tapdb.document.QueryFixture.context;
import static io.tapdb.document.QueryFixture.doc;
import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SampleRateTest {
  @Test
  void equalRowsAreDrawnIndependently() {
    for (String[] row : table("0 | 0 | 0\n1 | 4000 | 4000\nNumberDecimal('0.25') | 850 | 1150")) {
      Filter filter = Filters.parse(doc("{$sampleRate: " + row[0] + "}"), context());
      assertThat(IntStream.range(0, 4000).filter(i -> filter.matches(Doc.EMPTY)).count())
          .isBetween(Long.parseLong(row[1]), Long.parseLong(row[2]));
    }
  }

  @Test
  void aStoredDocumentIsDrawnOnceForEachOperatorOfEachQuery() {
    Doc text = doc("{$sampleRate: 0.5, $nor: [{$expr: {$lt: [{$rand: {}}, {$rand: {}}]}}]}");
    Seeds.forEach(
        10,
        random -> {
          ParseContext context = new ParseContext(Operation.UNSTOPPABLE, 0, random);
          String key = random.nextBoolean() ? "_id" : "other";
          List<Doc> all =
              IntStream.range(0, 4000).mapToObj(i -> new DocWriter().put(key, i).build()).toList();
          Filter filter = Filters.parseForStored("test", text, context);
          List<Doc> drawn = all.stream().filter(filter::matches).toList();
          assertThat(drawn).hasSizeBetween(800, 1200).allMatch(filter::matches);
          Filter next = Filters.parseForStored("test", text, context);
          assertThat(drawn.stream().filter(next::matches).count()).isBetween(140L, 360L);
        });
  }
}
