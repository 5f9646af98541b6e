// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.tapdb.document.bson.BinaryVector.Flaw;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BinaryVectorTest {
  private static Value stored(String hex) {
    // inside a document, so that the value does not begin its array
    Value value = Value.binary(BinaryVector.SUBTYPE, HexFormat.of().parseHex(hex));
    return new DocWriter().put("v", value).build().get("v");
  }

  private static void same(BinaryVector made, String hex, float... elements) {
    assertThat(made.value().sameBytes(stored(hex))).as(hex).isTrue();
    BinaryVector read = BinaryVector.in(stored(hex));
    assertThat(read.type()).isEqualTo(made.type());
    assertThat(read.floats()).containsExactly(elements);
    assertThat(HexFormat.of().formatHex(read.bytes())).isEqualTo(hex.substring(4));
  }

  @Test
  void eachTypeIsWrittenAndRead() {
    same(BinaryVector.ofFloats(127, -7), "27000000fe420000e0c0", 127, -7);
    same(BinaryVector.ofInt8((byte) 127, (byte) -1), "03007fff", 127, -1);
    same(BinaryVector.ofBits(new byte[] {-128, 64}, 6), "10068040", 1, 0, 0, 0, 0, 0, 0, 0, 0, 1);
    same(BinaryVector.ofFloats(), "2700");
    same(BinaryVector.ofBits(new byte[0], 0), "1000");
  }

  @Test
  void eachFlawIsFound() {
    Map.of(
            "", Flaw.NO_HEADER,
            "27", Flaw.NO_HEADER,
            "0400", Flaw.UNKNOWN_TYPE,
            "030100", Flaw.PADDING_WITHOUT_BITS,
            "1001", Flaw.PADDING_WITHOUT_BITS,
            "100800", Flaw.PADDING_TOO_LONG,
            "2700000000", Flaw.PARTIAL_FLOAT,
            "100304", Flaw.PADDING_NOT_ZERO)
        .forEach(
            (hex, flaw) -> {
              assertThat(BinaryVector.flaw(stored(hex))).as(hex).isEqualTo(flaw);
              assertThat(BinaryVector.in(stored(hex))).isNull();
            });
    assertThat(BinaryVector.in(Value.binary(0, new byte[] {3, 0}))).isNull();
    assertThatIllegalArgumentException().isThrownBy(() -> BinaryVector.ofBits(new byte[] {1}, 1));
  }
}
