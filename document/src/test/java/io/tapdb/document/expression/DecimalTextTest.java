// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Decimals;
import io.tapdb.testkit.Seeds;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class DecimalTextTest {
  private static String read(Supplier<BigDecimal> number) {
    try {
      return Decimals.of(number.get()).toString();
    } catch (NumberFormatException | ArithmeticException notANumber) {
      return "no number";
    }
  }

  @Test
  void readsWhatBigDecimalReads() {
    String[] parts = {
      "0",
      "0000000000",
      "5",
      "1",
      "2",
      "99999999999999999",
      "12345678901234568",
      ".",
      "-",
      "+",
      "e",
      "e-6170",
      "E+61"
    };
    Seeds.forEach(
        20,
        random -> {
          for (int i = 0; i < 200; i++) {
            StringBuilder text = new StringBuilder();
            for (int left = random.nextInt(1, 9); left > 0; left--) {
              text.append(parts[random.nextInt(random.nextInt(4) == 0 ? parts.length : 8)]);
            }
            assertThat(read(() -> DecimalText.parse(text.toString())))
                .as("%s", text)
                .isEqualTo(
                    read(
                        () ->
                            new BigDecimal(
                                text.toString(), new MathContext(34, RoundingMode.DOWN))));
          }
        });
  }

  @Test
  void digitsAfterThe34thAreCutOff() {
    String many = "0." + "2".repeat(34) + "9".repeat(1_000_000);
    assertThat(read(() -> DecimalText.parse(many))).isEqualTo("0." + "2".repeat(34));
    assertThat(read(() -> DecimalText.parse("1e-99999999"))).isEqualTo("0E-6176");
  }
}
