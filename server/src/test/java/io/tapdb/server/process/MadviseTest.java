// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class MadviseTest {
  @Test
  void aDiscardedBufferIsClearedButUsableAndItsNeighboursAreUntouched() {
    int part = 200_001;
    ByteBuffer all = ByteBuffer.allocateDirect(3 * part);
    while (all.hasRemaining()) {
      all.put((byte) 7);
    }
    ByteBuffer middle = all.slice(part, part);

    new Madvise().discard(middle);

    assertThat(middle.get(part / 2)).isZero();
    assertThat(middle.put(part / 2, (byte) 1).get(part / 2)).isOne();
    assertThat(new byte[] {all.get(part - 1), all.get(2 * part)}).containsOnly(7);
  }
}
