// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.CountingOperation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.expression.ParseContext;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A filter that a planner puts together again can be interrupted like the parsed one. */
class CombinedFiltersTest {
  private final CountingOperation request = new CountingOperation();

  private long workOfDependencies(Filter filter) {
    long before = request.meter().total();
    assertThat(Filters.dependencies(filter).paths()).hasSize(100);
    return request.meter().total() - before;
  }

  @Test
  void conditionsOnPathsPassTheirMeterOn() {
    DocWriter wide = new DocWriter();
    for (int i = 0; i < 100; i++) {
      wide.put("f" + i, i);
    }
    Filter parsed =
        Filters.parse(wide.build(), new ParseContext(request, 0, new SplittableRandom(1)));
    List<Filter> conditions = parsed.children();
    long ofParsed = workOfDependencies(parsed);

    assertThat(ofParsed).isPositive();
    assertThat(workOfDependencies(Filters.and(conditions))).isEqualTo(ofParsed);
    assertThat(workOfDependencies(Filters.or(conditions))).isEqualTo(ofParsed);
  }
}
