// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.RandomBson;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measurements are packed as MongoDB demands, and unpacked again. */
class BucketsTest {
  private static final BucketReader READER = new BucketReader("t", "m");

  private static List<Doc> pack(List<Doc> measurements) {
    Iterator<Doc> each = measurements.iterator();
    Rows input =
        new Rows() {
          @Override
          public Doc next() {
            return each.hasNext() ? each.next() : null;
          }

          @Override
          public void close() {}
        };
    try (Rows buckets =
        new BucketRows(
            input,
            new BucketLayout("t", "m", 60, 3600),
            BsonOrder.COMPARATOR,
            Operation.UNSTOPPABLE)) {
      return Stream.generate(buckets::next).takeWhile(Objects::nonNull).toList();
    }
  }

  @Test
  void whatIsPackedComesBack() {
    long[] times = {0, 1, 59_999, -1, 3_600_000, Long.MIN_VALUE, Long.MAX_VALUE};
    Seeds.forEach(
        50,
        random -> {
          List<Doc> measurements = new ArrayList<>();
          for (int i = 0; i < 40; i++) {
            measurements.add(
                new DocWriter()
                    .putDate("t", times[random.nextInt(i < 20 ? 3 : times.length)])
                    .put("m", i / 10)
                    .put(
                        "v", random.nextBoolean() ? Value.MISSING : new RandomBson(random).value(2))
                    .build());
          }
          List<Doc> buckets = pack(measurements);
          assertThat(buckets.stream().map(bucket -> bucket.get("_id").objectId()))
              .doesNotHaveDuplicates();
          assertThat(buckets.stream().flatMap(bucket -> READER.measurements(bucket).stream()))
              .usingElementComparator((a, b) -> a.sameBytes(b) ? 0 : 1)
              .isEqualTo(measurements);
        });
  }

  @Test
  void extremesAreTakenFieldByFieldAndTheStartIsRoundedDown() {
    Doc bucket =
        pack(List.of(
                Json.parse("{t: {$date: -90500}, v: {x: 1, y: [1, 5]}}"),
                Json.parse("{t: {$date: -90000}, v: {z: 1, y: [2, 3, 4], x: 0}}")))
            .getFirst();
    Doc control =
        Json.parse(
            """
            {version: 1, min: {t: {$date: -120000}, v: {x: 0, y: [1, 3, 4], z: 1}},
                         max: {t: {$date: -90000}, v: {x: 1, y: [2, 5, 4], z: 1}}}""");
    assertThat(bucket.get("control").doc()).hasToString(control.toString());
    assertThat(bucket.get("_id").objectId().toHexString()).startsWith("ffffff88");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {t: {$date: 3599999}, m: 1, v: {a: 2.5, b: "x"}} | 1
          {t: {$date: 3600000}, m: 1}                      | 2
          {t: {$date: -1}, m: 1}                           | 2
          {t: {$date: 9}, m: 1.0}                          | 2
          {t: {$date: 9}, m: 1, v: {a: null}}              | 2
          {t: {$date: 9}, m: 1, v: []}                     | 2
          """)
  void aBucketHasOneMetaOneSpanAndNoMixedTypes(String second, int buckets) {
    assertThat(pack(List.of(Json.parse("{t: {$date: 5}, m: 1, v: {a: 1}}"), Json.parse(second))))
        .hasSize(buckets);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          version: 4           | t: {"0": {$date: 1}}                      | not 1, 2 or 3
          version: 2           | t: {"0": {$date: 1}}                      | not of the kind
          version: 1, count: 2 | t: {"0": {$date: 1}}                      | control.count
          version: 1           | v: {"0": 1}                               | no column for the time
          version: 1           | t: {"0": 1}                               | not a date
          version: 1           | t: {}                                     | no measurements
          version: 1           | t: {"0": {$date: 1}}, v: {"1": 1}         | without a time
          version: 1           | t: {"0": {$date: 1}}, v: {"1": 1, "0": 1} | out of order
          version: 1           | t: {"0": {$date: 1}}, v: {x: 1}           | not a row number
          """)
  void damageIsNamed(String control, String data, String reason) {
    Doc bucket = Json.parse("{_id: 7, control: {" + control + "}, data: {" + data + "}}");
    assertThatThrownBy(() -> READER.measurements(bucket))
        .hasMessageContainingAll("bucket 7", reason);
  }

  @Test
  void aBucketThatCouldNotBeRestoredIsNotMade() {
    Doc large = new DocWriter().putDate("t", 0).put("v", "x".repeat(6 << 20)).build();
    assertThatThrownBy(() -> pack(List.of(large))).hasMessageContaining("too large for a bucket");
  }

  @Test
  void aBucketCannotInflateWithoutBounds() {
    String runs = "09000000000000000000" + "80ff00000000000000".repeat(1000) + "00";
    Doc bucket =
        new DocWriter()
            .put("control", Json.parse("{version: 2}"))
            .open("data")
            .put("t", Value.binary(7, HexFormat.of().parseHex(runs)))
            .close()
            .build();
    assertThatThrownBy(() -> READER.measurements(bucket)).hasMessageContaining("inflates");
  }
}
