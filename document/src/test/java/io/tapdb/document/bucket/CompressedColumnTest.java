// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values in compressed columns, where a dash is a missing one. */
class CompressedColumnTest {
  private static Unpacking unpacking() {
    return new Unpacking(Value.MISSING, WorkMeter.NONE, bytes -> {});
  }

  private static List<Value> read(byte[] bytes) {
    Column column = new CompressedColumn(Value.binary(7, bytes), unpacking());
    return Stream.generate(column::next).takeWhile(Objects::nonNull).toList();
  }

  /** MongoDB 8.0.23 wrote these, except the last, which has the older form of interleaving. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          100001000000812c0000ffff1f0100ee2e22000000000000 | 1; 2; -; -7; 70000
          0100000000000000f03fb08c0c006400100300c09efc0a000000000000 | 1.0; 2.0; 2.5; 2.25; -0.0001
          010095c89110dd9abf3fd02e0000000000000000 | 0.12345678; 0.12345679
          0100555555555555d53f802e0000000000000000 | 0.3333333333333333; 0.33333333333333337
          080001801d0000000000000000 | true; false; false
          02000400000061626300812d0000001c130b034e0c00000000000000 | "abc"; "abd"; ""; "b"
          020011000000612d6c6f6e672d7375666669782d31350080d85e00000000000000 | "a-long-suffix-15"; "b-long-suffix-15"
          13000f000000000000000000000000003e3080d89c00000000000000 | {"$numberDecimal": "1.5"}; {"$numberDecimal": "15"}
          05000200000000010280de1f00000000000000 | {"$binary": {"base64": "AQI=", "subType": "00"}}; {"$binary": {"base64": "AgE=", "subType": "00"}}
          09000500000000000000804b00f8ff0300060000 | {"$date": 5}; {"$date": 7}; -; {"$date": 9}; {"$date": 9}
          0700650000ff0102030405fffffe802e20e01f0000000000 | {"$oid": "650000ff0102030405fffffe"}; {"$oid": "650001000102030405ffffff"}
          f122000000106100010000000462001300000010300001000000103100020000000000800b001000fcffffff800b00f8ffffff0900800b00f8ffffffffff000300050000000000 | {"a": 1, "b": [1, 2]}; {"a": 2}; -; {"b": [3]}; {}
          f21400000010300001000000033100050000000000800d000000080000000000 | [1, {}]; [2, {}]
          f0140000001061000100000004620005000000000080 0d00000008000000 800d00000000000000 0000 | {"a": 1, "b": []}; {"a": 2, "b": []}
          """)
  void columnsAreReadAndDamageCausesOnlyTheirOwnError(String hex, String values) {
    byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
    List<Value> expected =
        Stream.of(values.split("; ", -1))
            .map(
                text -> text.equals("-") ? Value.MISSING : Json.parse("{v: " + text + "}").get("v"))
            .toList();
    assertThat(read(bytes))
        .usingElementComparator((a, b) -> a.sameBytes(b) ? 0 : 1)
        .isEqualTo(expected);

    assertThatThrownBy(() -> read(Arrays.copyOf(bytes, bytes.length - 1)))
        .hasMessageContaining("truncated");
    Seeds.forEach(
        100,
        random -> {
          byte[] damaged = bytes.clone();
          damaged[random.nextInt(bytes.length)] = (byte) random.nextInt();
          try {
            Doc all = Value.arrayOf(read(damaged)).doc();
            assertThat(BsonCheck.problem(all.bytes(), all.offset(), all.length(), 10)).isNull();
          } catch (TapdbException refused) {
            assertThat(refused.code()).isEqualTo(ErrorCode.BAD_VALUE);
          }
        });
  }

  @Test
  void aRunRepeatsTheLastDifferenceAcrossControlBytes() {
    List<Value> values =
        read(
            HexFormat.of()
                .parseHex("100000000000" + "802e00000000000000" + "801f0000000000000000"));
    assertThat(values.stream().map(Value::int32))
        .isEqualTo(IntStream.range(0, 242).boxed().toList());
  }
}
