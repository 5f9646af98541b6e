// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import java.util.Arrays;
import java.util.function.IntToLongFunction;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Goal: every column comes back exactly, and usual ones take few bits. */
class CodecsTest {
  private static final int ROWS = 256;

  @Test
  void integersAndDoublesComeBackExactly() {
    Seeds.forEach(
        3000,
        random -> {
          IntToLongFunction usual = sequence(random);
          IntToLongFunction rare = sequence(random);
          int rarity = 1 + random.nextInt(100);
          long[] values = new long[1 + random.nextInt(random.nextBoolean() ? 5 : 500)];
          Arrays.setAll(values, i -> (random.nextInt(rarity) == 0 ? rare : usual).applyAsLong(i));
          ByteSink out = new ByteSink(0);
          IntegerCodec.write(values, values.length, out);
          DoubleCodec.write(values, values.length, out);
          ByteSource in = new ByteSource(out.toByteArray(), 0);
          assertThat(IntegerCodec.read(in, values.length)).isEqualTo(values);
          ByteSource skipping = new ByteSource(in.bytes(), 0);
          IntegerCodec.skip(skipping, values.length);
          assertThat(skipping.skip(0)).isEqualTo(in.skip(0));
          assertThat(DoubleCodec.read(in, values.length)).isEqualTo(values);
          assertThat(in.skip(0)).isEqualTo(out.size());
        });
  }

  private static IntToLongFunction sequence(RandomGenerator random) {
    long[] edges = {0, -1, Long.MIN_VALUE, Long.MAX_VALUE, 0x7ff0L << 48, random.nextLong()};
    long base = edges[random.nextInt(edges.length)];
    long step = random.nextLong() >> random.nextInt(Long.SIZE);
    int shift = random.nextInt(Long.SIZE);
    return switch (random.nextInt(6)) {
      case 0 -> i -> base;
      case 1 -> i -> base + i * step;
      case 2 -> i -> base + (random.nextLong() >> shift);
      case 3 -> i -> base + random.nextInt(20) * step;
      case 4 -> i -> edges[random.nextInt(edges.length)];
      default -> i -> Double.doubleToLongBits((random.nextLong() >> shift) * 0.01);
    };
  }

  @Test
  void usualColumnsTakeFewBits() {
    RandomGenerator random = Seeds.random(1);
    long[] clients = random.longs(4).toArray();
    assertThat(bits(i -> 1_700_000_000_000L + i * 60_000L + (i > 120 ? 5_400_000 : 0), false))
        .isLessThan(1);
    assertThat(bits(i -> i % 50 == 1 ? Integer.MAX_VALUE : random.nextInt(16), false))
        .isLessThan(5);
    assertThat(bits(i -> clients[random.nextInt(4)], false)).isLessThan(4);
    assertThat(
            bits(
                i ->
                    Double.doubleToLongBits(
                        i == 7 ? Double.NaN : random.nextInt(1000, 1100) / 100.0),
                true))
        .isLessThan(8.5);
  }

  private static double bits(IntToLongFunction column, boolean doubles) {
    long[] values = new long[ROWS];
    Arrays.setAll(values, column);
    ByteSink out = new ByteSink(0);
    if (doubles) {
      DoubleCodec.write(values, ROWS, out);
    } else {
      IntegerCodec.write(values, ROWS, out);
    }
    return 8.0 * out.size() / ROWS;
  }
}
