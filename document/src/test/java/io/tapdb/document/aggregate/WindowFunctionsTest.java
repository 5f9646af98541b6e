// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WindowFunctionsTest {
  private final PipelineFixture fixture = new PipelineFixture();

  /**
   * The results of a function over rows with these values of t and v; undefined stands for missing.
   */
  private Value results(String call, String times, String values) {
    List<Doc> input = new ArrayList<>();
    FieldCursor time =
        value("[" + times.replaceAll("\\d{4}-\\d\\d-\\d\\d", "ISODate('$0T00:00:00Z')") + "]")
            .doc()
            .fields();
    FieldCursor each = value("[" + values + "]").doc().fields();
    while (time.next() && each.next()) {
      input.add(
          new DocWriter()
              .put("t", time.value())
              .put("v", each.type() == BsonTypes.UNDEFINED ? Value.MISSING : each.value())
              .build());
    }
    Pipeline pipeline =
        PipelineFixture.parse(
            "[{$setWindowFields: {sortBy: {t: 1}, output: {r: {" + call + "}}}}]");
    DocWriter results = DocWriter.array();
    fixture
        .run(pipeline, input, fixture.context(1 << 20, null))
        .forEach(row -> results.add(row.get("r")));
    return results.buildArray();
  }

  /** Table rows: the function, the values of t, those of v, and the results with their types. */
  private void gives(String text) {
    for (String[] row : table(text)) {
      Value results = results(row[0], row[1], row[2]);
      assertThat(results.sameBytes(value("[" + row[3] + "]")))
          .as("%s gave %s", String.join(" | ", row), results)
          .isTrue();
    }
  }

  @Test
  void windowsAreCountedInRowsValuesOrTimeUnits() {
    gives(
        """
        $push: '$v' | 2, 1 | 5, 6 | [6, 5], [6, 5]
        $push: ['$t', '$v'], window: {} | 1 | 5 | [[1, 5]]
        $push: '$v', window: {documents: [1, {$add: [1, 1]}]} | 1, 2, 3 | 5, 6, 7 | [6, 7], [7], []
        $max: '$v', window: {documents: ['unbounded', -1]} | 1, 2, 3 | 6, 5, 7 | null, 6, 6
        $sum: '$v', window: {documents: [-2147483648, 2147483647]} | 1, 2 | 1, 2 | 3, 3
        $sum: '$v', window: {range: ['unbounded', 0]} | 1, 1, 2 | 1, 2, 4 | 3, 3, 7
        $sum: '$v', window: {range: ['unbounded', 'current']} | 1, 1, 2 | 1, 2, 4 | 1, 3, 7
        $sum: '$v', window: {range: [-0.5, 0]} | 0.1, 0.5, 1 | 1, 2, 4 | 1, 3, 6
        $sum: '$v', window: {range: [-1, 0], unit: 'month'} | 2024-02-28, 2024-02-29, 2024-03-31 | 1, 2, 4 | 1, 3, 6
        $sum: '$v', window: {range: [0, 24], unit: 'hour'} | 2024-02-28, 2024-02-29, 2024-03-31 | 1, 2, 4 | 3, 2, 4
        $sum: '$v', window: {range: [-2000000000, 2000000000], unit: 'year'} | 2024-02-28, 2024-02-29 | 1, 2 | 3, 3
        """);
  }

  @Test
  void numbersThatHaveLeftTheWindowLeaveNoTrace() {
    gives(
        """
        $sum: '$v', window: {documents: [-1, 0]} | 1, 2, 3, 4 | 1e300, 0.5, 1, 2 | 1e300, 1e300, 1.5, 3
        $sum: '$v', window: {documents: [-1, 0]} | 1, 2, 3, 4 | Infinity, -Infinity, 1, 2 | Infinity, NaN, -Infinity, 3
        $sum: '$v', window: {documents: [-1, 0]} | 1, 2, 3 | 9223372036854775807, 1, 2 | 9223372036854775807, 9223372036854775808.0, 3
        $sum: '$v', window: {documents: [-1, 0]} | 1, 2, 3 | NumberDecimal('0.10'), 1, 2 | NumberDecimal('0.10'), NumberDecimal('1.10'), 3
        $avg: '$v', window: {documents: [0, 1]} | 1, 2, 3, 4 | NaN, 1, 2, 'x' | NaN, 1.5, 2.0, null
        $stdDevPop: '$v', window: {documents: [0, 1]} | 1, 2, 3 | NaN, 1000000000001, 1000000000003 | null, 1.0, 0
        $covariancePop: ['$t', '$v'], window: {documents: [0, 2]} | 1, 2, 3 | Infinity, 2, 6 | Infinity, 1.0, 0.0
        """);
  }

  @Test
  void functionsThatOnlyWindowsHave() {
    gives(
        """
        $rank: {} | null, 7, 7.0, [7, 9], 8 | 0, 0, 0, 0, 0 | 1, 2, 2, 2, 5
        $denseRank: {} | 5, 7, 7, 8 | 0, 0, 0, 0 | 1, 2, 2, 3
        $documentNumber: {} | 7, 7, 8 | 0, 0, 0 | 1, 2, 3
        $shift: {output: '$v', by: -1} | 1, 2 | 5, 6 | null, 5
        $shift: {output: '$v', by: 1, default: 'x'} | 1, 2, 3, 4 | 5, 6, null, undefined | 6, null, 'x', 'x'
        $derivative: {input: '$v'}, window: {documents: [-1, 0]} | 1, 3, 4 | 0, 5, 4 | null, 2.5, -1.0
        $derivative: {input: '$v', unit: 'hour'}, window: {} | 2024-01-01, 2024-01-02 | 0, 86400000 | 3600000.0, 3600000.0
        $integral: {input: '$v'}, window: {documents: [-1, 0]} | 1, 3, 4 | 0, 5, 4 | 0, 5.0, 4.5
        $integral: {input: '$v', unit: 'hour'} | 2024-01-01, 2024-01-02 | 1, 3 | 48.0, 48.0
        $integral: {input: '$v'} | 1 | NaN | NaN
        $expMovingAvg: {input: '$v', N: 3} | 1, 2, 3, 4 | 'x', 4, null, 8 | null, 4.0, 4.0, 6.0
        $expMovingAvg: {input: '$v', alpha: 0.1} | 1, 2, 3, 4 | 0.1, 0.2, Infinity, 1 | 0.1, 0.11, Infinity, Infinity
        $expMovingAvg: {input: '$v', N: 3} | 1, 2 | 1, NumberDecimal('2') | 1.0, NumberDecimal('1.5')
        $covarianceSamp: ['$t', '$v'] | 1, 2, 3 | 2, 'x', 6 | 4.0, 4.0, 4.0
        $covariancePop: ['$t', '$v'] | 1, 2 | 0, NumberDecimal('1') | NumberDecimal('0.25'), NumberDecimal('0.25')
        $covariancePop: '$v' | 1 | 2 | null
        $locf: '$v' | 1, 2, 3, 4 | undefined, 'a', null, undefined | null, 'a', 'a', 'a'
        $linearFill: '$v' | 0, 1, 2, 4, 5, 6 | null, 0, null, undefined, 8, null | null, 0, 2.0, 6.0, 8, null
        $linearFill: '$v' | 2024-01-01, 2024-01-02, 2024-01-03 | 0, null, 86400000 | 0, 43200000.0, 86400000
        """);
  }

  @Test
  void aRandomValueLeavesTheWindowAsItEntered() {
    Value sums =
        results(
            "$sum: {$rand: {}}, window: {documents: [0, 0]}",
            "1, ".repeat(99) + 1,
            "1, ".repeat(99) + 1);
    Value falling =
        results(
            "$sum: {$rand: {}}, window: {documents: [0, 'unbounded']}",
            "1, ".repeat(99) + 1,
            "1, ".repeat(99) + 1);
    assertThat(falling.doc().get("99").float64())
        .isBetween(0.0, 1.0)
        .isEqualTo(sums.doc().get("99").float64());
  }

  @Test
  void malformedFunctionsAndUnfitValuesAreRefused() {
    for (String[] row :
        table(
            """
            $foo: 1 | 1 | 1 | 9
            window: {} | 1 | 1 | 9
            $sum: 1, $avg: 1 | 1 | 1 | 9
            $count: 1 | 1 | 1 | 9
            $sum: 1, window: {documents: [0]} | 1 | 1 | 9
            $sum: 1, window: {documents: [0, 0.5]} | 1 | 1 | 9
            $sum: 1, window: {documents: [0, '$v']} | 1 | 1 | 9
            $sum: 1, window: {documents: [0, 1], unit: 'day'} | 1 | 1 | 9
            $sum: 1, window: {range: [0, 1], unit: 'age'} | 1 | 1 | 9
            $sum: 1, window: {documents: [1, 'current']} | 1 | 1 | 5339900
            $sum: 1, window: {range: [0, 1]} | 2024-01-01 | 1 | 5429413
            $sum: 1, window: {range: [0, 1]} | 1, 'x' | 1, 1 | 5429414
            $sum: 1, window: {range: [0, 1], unit: 'day'} | 1 | 1 | 5429513
            $rank: {}, window: {} | 1 | 1 | 5371601
            $rank: 1 | 1 | 1 | 5371603
            $shift: {output: 1} | 1 | 1 | 9
            $shift: {output: 1, by: 1, default: '$v'} | 1 | 1 | 9
            $locf: 1, window: {} | 1 | 1 | 9
            $expMovingAvg: {input: 1, alpha: 1} | 1 | 1 | 9
            $expMovingAvg: {input: 1, N: 0} | 1 | 1 | 9
            $derivative: {input: '$v'} | 1 | 1 | 9
            $derivative: {input: '$v', unit: 'day'}, window: {} | 1 | 1 | 5624900
            $derivative: {input: '$v'}, window: {} | 2024-01-01 | 1 | 5624901
            $derivative: {input: '$v'}, window: {} | 'x' | 1 | 5624902
            $derivative: {input: '$v'}, window: {} | 1 | null | 5624903
            $integral: {input: '$v', unit: 'month'} | 1 | 1 | 5490710
            $integral: {input: '$v'} | 1 | 'x' | 5423900
            $integral: {input: '$v', unit: 'day'} | 1 | 1 | 5423901
            $integral: {input: '$v'} | 2024-01-01 | 1 | 5423902
            $linearFill: '$v' | 1, 2, 3 | 1, null, 'x' | 14
            $linearFill: '$v' | 1, 2024-01-01 | 1, 1 | 14
            $linearFill: '$v' | 1, 1 | 1, 1 | 6050106
            """)) {
      failsWith(Integer.parseInt(row[3]), row[0], () -> results(row[0], row[1], row[2]));
    }
  }

  @Test
  void percentilesAreThoseOfTheNumbersInTheWindow() {
    gives(
        """
        $median: {input: '$v', method: 'approximate'} | 1, 2, 3 | 9, 1, 5 | 5.0, 5.0, 5.0
        $median: {input: '$v', method: 'approximate'}, window: {documents: ['unbounded', 0]} | 1, 2, 3, 4 | 'x', 9, 1, 5 | null, 9.0, 1.0, 5.0
        $median: {input: '$v', method: 'approximate'}, window: {range: [-1, 0]} | 1, 2, 4 | 1, 5, 9 | 1.0, 1.0, 9.0
        $percentile: {input: '$v', p: [1, 0], method: 'approximate'}, window: {documents: [1, 2]} | 1, 2, 3 | 9, 1, 5 | [5.0, 1.0], [5.0, 5.0], [null, null]
        """);
  }
}
