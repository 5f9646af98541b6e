// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** Goal: however a file is cut into pieces, it passes, and with any wrong bit it does not. */
class FooterCheckTest {
  private final Random random = new Random(1);

  private void verify(byte[] file) throws DamagedFileException {
    FooterCheck check = new FooterCheck("file", file.length);
    for (int at = 0; at < file.length; ) {
      int length = Math.min(file.length - at, random.nextInt(12));
      check.add(Arrays.copyOfRange(file, at, at + 12), length);
      at += length;
    }
  }

  @Test
  void everyWrongBitIsFound() throws DamagedFileException {
    byte[] file = new byte[40];
    random.nextBytes(file);
    CRC32 crc = new CRC32();
    crc.update(file, 0, 32);
    ByteBuffer.wrap(file).putLong(32, crc.getValue());

    for (int bit = 0; bit < 8 * file.length; bit++) {
      verify(file);
      byte[] wrong = file.clone();
      wrong[bit / 8] = (byte) (wrong[bit / 8] ^ (1 << (bit % 8)));
      assertThatThrownBy(() -> verify(wrong)).isInstanceOf(DamagedFileException.class);
    }
    assertThatThrownBy(() -> verify(new byte[40])).isInstanceOf(DamagedFileException.class);
  }
}
