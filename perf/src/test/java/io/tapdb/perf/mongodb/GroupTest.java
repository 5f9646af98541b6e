// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class GroupTest {
  private static List<Row> rows(String wanted) {
    return MongoDbBenchmark.groups(new Settings()).stream()
        .flatMap(group -> group.rows(Pattern.compile(wanted)).stream())
        .toList();
  }

  @Test
  void everyRowHasANameOfItsOwn() {
    assertThat(rows("")).extracting(Row::name).isNotEmpty().doesNotHaveDuplicates();
  }

  @Test
  void aRowComesAfterItsBaseline() {
    assertThat(rows("linearizable.*16"))
        .extracting(Row::name)
        .containsExactly("set: local read, 16 threads", "set: linearizable read, 16 threads");
  }

  @Test
  void aBuildNeedsOnlyItsCollection() {
    assertThat(rows("unique"))
        .flatMap(Row::needs)
        .singleElement()
        .isInstanceOf(Table.class)
        .extracting(Data::collection)
        .isEqualTo("orders");
  }
}
