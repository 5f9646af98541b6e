// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static io.tapdb.document.QueryFixture.value;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The sizes of automatic buckets, and their boundaries with a granularity. */
class BucketAutoTest {
  private static String buckets(String options, String rows) {
    return new PipelineFixture()
        .run("[{$bucketAuto: {groupBy: '$n', " + options + "}}]", rows).stream()
            .map(BucketAutoTest::text)
            .collect(joining(" "));
  }

  private static String text(Doc bucket) {
    Doc id = bucket.get("_id").doc();
    return Numbers.toLong(id.get("min"))
        + "-"
        + Numbers.toLong(id.get("max"))
        + ":"
        + bucket.get("count");
  }

  private static String upTo(int end) {
    return IntStream.range(0, end).mapToObj(n -> "{n: " + n + "}").toList().toString();
  }

  @Test
  void allBucketsButTheLastAimAtTheSameSize() {
    assertThat(buckets("buckets: 4", upTo(10))).isEqualTo("0-3:3 3-6:3 6-9:3 9-9:1");
    assertThat(buckets("buckets: 3", upTo(10))).isEqualTo("0-3:3 3-6:3 6-9:4");
  }

  @Test
  void boundariesArePreferredNumbers() {
    for (String[] row :
        table(
            """
            R20 | 0-20:20 20-40:20 40-63:23 63-90:27 90-100:10
            E24 | 0-20:20 20-43:23 43-68:25 68-91:23 91-100:9
            1-2-5 | 0-20:20 20-50:30 50-100:50
            POWERSOF2 | 0-32:32 32-64:32 64-128:36
            """)) {
      assertThat(buckets("buckets: 5, granularity: '" + row[0] + "'", upTo(100))).isEqualTo(row[1]);
    }
    assertThat(buckets("buckets: 2, granularity: 'R5'", "[{n: 0}, {n: 30}]"))
        .isEqualTo("0-25:1 25-40:1");
  }

  @Test
  void roundsToTheNeighboursInAnyDecade() {
    for (String[] row :
        table(
            """
            E6 | 0.1 | 0.068 | 0.15
            E192 | 915 | 909 | 920
            E48 | 1000 | 953 | 1050
            R80 | 5.7e20 | 5.6e20 | 5.8e20
            R10 | NumberDecimal('0.3') | NumberDecimal('0.25') | NumberDecimal('0.315')
            POWERSOF2 | 0.5 | 0.25 | 1
            POWERSOF2 | NumberDecimal('5') | 4 | 8
            R5 | 1.7e308 | 1.6e308 | {$numberDouble: 'Infinity'}
            """)) {
      Granularity series = Granularity.parse(Value.of(row[0]));
      assertThat(series.below(value(row[1])))
          .usingComparator(BsonOrder.COMPARATOR)
          .isEqualTo(value(row[2]));
      assertThat(series.above(value(row[1])))
          .usingComparator(BsonOrder.COMPARATOR)
          .isEqualTo(value(row[3]));
    }
  }

  @Test
  void aGranularityNeedsNumbersThatAreNotNegative() {
    String options = "buckets: 2, granularity: 'E12'";
    failsWith(40258, "missing", () -> buckets(options, "[{}]"));
    failsWith(40259, "NaN", () -> buckets(options, "[{n: {$numberDouble: 'NaN'}}]"));
    failsWith(40260, "negative", () -> buckets(options, "[{n: -1}]"));
    failsWith(40261, "type", () -> buckets("buckets: 2, granularity: 5", "[]"));
  }
}
