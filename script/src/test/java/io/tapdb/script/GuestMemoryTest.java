// SPDX-License-Identifier: Apache-2.0
package io.tapdb.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.testkit.Seeds;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Goal: the paged memory behaves like one array, and never changes its image. */
class GuestMemoryTest {
  private static final int PAGES = 3;
  private static final int BYTES = PAGES * GuestMemory.PAGE_SIZE;

  /** Most addresses are near the border of two pages. */
  private static int address(RandomGenerator random) {
    int border = random.nextInt(1, PAGES) * GuestMemory.PAGE_SIZE;
    return random.nextInt(4) == 0 ? random.nextInt(BYTES - 8) : border + random.nextInt(-9, 9);
  }

  @Test
  void itAgreesWithOneArray() {
    Seeds.forEach(
        20,
        random -> {
          byte[][] image = new byte[PAGES][GuestMemory.PAGE_SIZE];
          GuestMemory memory = new GuestMemory(image, GuestMemory.Bounds.NONE);
          byte[] array = new byte[BYTES];
          ByteBuffer model = ByteBuffer.wrap(array).order(ByteOrder.LITTLE_ENDIAN);
          for (int step = 0; step < 200; step++) {
            write(memory, array, random);
            int at = address(random);
            assertThat(memory.read(at)).isEqualTo(model.get(at));
            assertThat(memory.readShort(at)).isEqualTo(model.getShort(at));
            assertThat(memory.readInt(at)).isEqualTo(model.getInt(at));
            assertThat(memory.readLong(at)).isEqualTo(model.getLong(at));
          }
          assertThat(Arrays.mismatch(memory.readBytes(0, BYTES), array)).isEqualTo(-1);
          assertThat(Arrays.deepEquals(image, new byte[PAGES][GuestMemory.PAGE_SIZE])).isTrue();
        });
  }

  private static void write(GuestMemory memory, byte[] array, RandomGenerator random) {
    ByteBuffer model = ByteBuffer.wrap(array).order(ByteOrder.LITTLE_ENDIAN);
    int at = address(random);
    int from = address(random);
    int length = random.nextInt(1 + (random.nextBoolean() ? 8 : BYTES - Math.max(at, from)));
    long value = random.nextLong();
    switch (random.nextInt(7)) {
      case 0 -> memory.writeByte(at, model.put(at, (byte) value).get(at));
      case 1 -> memory.writeShort(at, model.putShort(at, (short) value).getShort(at));
      case 2 -> memory.writeI32(at, model.putInt(at, (int) value).getInt(at));
      case 3 -> memory.writeLong(at, model.putLong(at, value).getLong(at));
      case 4 -> {
        memory.fill((byte) value, at, at + length);
        Arrays.fill(array, at, at + length, (byte) value);
      }
      case 5 -> {
        memory.copy(at, from, length);
        System.arraycopy(array, from, array, at, length);
      }
      default -> {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        memory.write(at, bytes);
        model.put(at, bytes);
      }
    }
  }

  @Test
  void nothingLiesOutside() {
    GuestMemory memory =
        new GuestMemory(new byte[PAGES][GuestMemory.PAGE_SIZE], GuestMemory.Bounds.NONE);
    for (int address : new int[] {-4, BYTES - 1, BYTES}) {
      assertThatThrownBy(() -> memory.readInt(address))
          .isInstanceOf(IndexOutOfBoundsException.class);
      assertThatThrownBy(() -> memory.copy(address, 0, 2 * GuestMemory.PAGE_SIZE))
          .isInstanceOf(IndexOutOfBoundsException.class);
    }
  }
}
