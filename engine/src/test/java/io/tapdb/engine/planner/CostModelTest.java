// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** The prices of plans, as tables of cases. */
class CostModelTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                                | keys | docs | rows | to fetch | sorts | skip | limit | cost
          an index that covers                  | 100  | 0    | 100  | 0        | false | 0    | 0     | 100
          an index with its documents           | 100  | 100  | 7    | 0        | false | 0    | 0     | 250
          a collection scan                     | 0    | 100  | 7    | 0        | false | 0    | 0     | 150
          documents that are read at the end    | 100  | 0    | 100  | 100      | false | 0    | 0     | 250
          skipped documents are not read        | 110  | 0    | 110  | 110      | false | 100  | 10    | 125
          nor are those beyond the last match   | 104  | 0    | 104  | 104      | false | 100  | 10    | 110
          a sort of documents                   | 99   | 99   | 99   | 0        | true  | 0    | 10    | 272.5
          a sort of keys reads what it returns  | 99   | 0    | 99   | 99       | true  | 0    | 10    | 139
          rows that have their documents        | 99   | 97   | 99   | 2        | true  | 0    | 10    | 272.5
          a sort of nothing loses a tie         | 0    | 0    | 0    | 0        | true  | 0    | 0     | 0.25
          """)
  void aPlanCosts(ArgumentsAccessor row) {
    CostModel.Work work =
        new CostModel.Work(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), 0);
    SkipLimit window = new SkipLimit(row.getLong(6), row.getLong(7));
    assertThat(CostModel.of(work, row.getBoolean(5), window)).isEqualTo(row.getDouble(8));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                                | examined | rows | needed | waste
          every key gives a result              | 500      | 500  | 9999   | 0
          a condition drops most                | 500      | 20   | 9999   | 480
          a sort where an index could stop      | 500      | 500  | 10     | 490
          a distinct could jump over all        | 500      | 500  | 0      | 500
          """)
  void aPlanWastes(String name, long examined, long rows, long needed, long waste) {
    assertThat(CostModel.waste(examined, rows, needed)).as(name).isEqualTo(waste);
  }

  @ParameterizedTest
  @CsvSource({"0, 150, 100", "32, 150, 100", "40, 250, 73", "8032, 100150, 0"})
  void onlyALargeFilterHasAPrice(int conditions, double ofScan, long keysWithin) {
    assertThat(CostModel.of(CostModel.Work.ofScan(100, conditions), false, SkipLimit.ALL))
        .isEqualTo(ofScan);
    assertThat(CostModel.keysWithin(275, conditions)).isEqualTo(keysWithin);
  }

  @Test
  void furtherKeysCostWhatTheFirstOnesHave() {
    assertThat(CostModel.ofKeys(1000, 250, 100)).isEqualTo(2500);
    assertThat(CostModel.ofKeys(1000, 0, 0)).isZero();
  }
}
