// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import org.junit.jupiter.api.Test;

class RecordReaderTest {
  private static final int SIZE = 600_000;
  private static final int GENERATION = 3;

  @Test
  void aRecordIsFoundAfterZerosWhereverTheBufferEnds() {
    Seeds.forEach(
        200,
        random -> {
          int near = random.nextInt(SIZE / 8192) * 8192;
          long offset = Math.max(0, near + 8 * random.nextInt(-6, 3));
          byte[] record = new byte[RecordFormat.bytesFor(1)];
          RecordFormat.seal(record, 0, 1, new RecordFormat.Frame(0, GENERATION, 0, OpTime.NULL));
          LogFile file = new MemoryDisk().create("segment", SIZE);
          file.write(offset, record, 0, record.length);

          RecordReader reader = new RecordReader(file);
          assertThat(reader.nextCandidate(0, SIZE, GENERATION)).isEqualTo(offset);
          assertThat(reader.nextCandidate(offset + record.length, SIZE, GENERATION)).isEqualTo(-1);
          // the length of the payload has three zeros
          assertThat(reader.hasBytes(0, offset + 3)).isFalse();
          assertThat(reader.hasBytes(0, offset + 4)).isTrue();
          assertThat(reader.hasBytes(offset + record.length, SIZE)).isFalse();
        });
  }
}
