// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.oplog.LogFile;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** A segment that has only its blocks reserved. */
class ZeroFillTest {
  private static final int SIZE = 2_000_000;

  private final Counted disk = new Counted();
  private final LogFile segment = new ZeroFill().watch(disk, false);
  private int end;

  private void append(int bytes) throws IOException {
    byte[] entry = new byte[bytes];
    Arrays.fill(entry, (byte) 1);
    segment.write(end, entry, 0, bytes);
    segment.force();
    end += bytes;
  }

  @Test
  void aBulkLoadIsWrittenOnceThoughSomeOfItsSyncsAreSmall() throws IOException {
    while (end < SIZE) {
      append(199_000);
      append(1000);
    }
    assertThat(disk.written).isEqualTo(SIZE);
  }

  @Test
  void fewSmallSyncsMeetNewBlocksAndZerosOverwriteNothing() throws IOException {
    append(500_000);
    while (end < SIZE) {
      append(1000);
    }
    assertThat(disk.syncsOfNewBlocks).isLessThan(20);
    assertThat(disk.content).containsOnly(1);
  }

  private static final class Counted implements LogFile {
    final byte[] content = new byte[SIZE];
    long written;
    int syncsOfNewBlocks;
    private long reached;
    private long synced;

    @Override
    public long size() {
      return SIZE;
    }

    @Override
    public void read(long position, byte[] into, int offset, int length) {
      System.arraycopy(content, (int) position, into, offset, length);
    }

    @Override
    public void write(long position, byte[] from, int offset, int length) {
      System.arraycopy(from, offset, content, (int) position, length);
      written += length;
      reached = Math.max(reached, position + length);
    }

    @Override
    public void force() {
      syncsOfNewBlocks += reached > synced ? 1 : 0;
      synced = reached;
    }

    @Override
    public void close() {}
  }
}
