// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.sort;

import io.tapdb.invariant.io.LargeBuffers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

/** A spill that keeps the rows in memory, to run the code for spilling in simulations and tests. */
public final class HeapSpill implements Spill {
  @Override
  public KeyedRows write(KeyedRows rows) {
    Deque<KeyedDoc> run = new ArrayDeque<>();
    for (KeyedDoc row = rows.next(); row != null; row = rows.next()) {
      run.add(row);
    }
    return new KeyedRows() {
      @Override
      public KeyedDoc next() {
        return run.poll();
      }

      @Override
      public void close() {
        run.clear();
      }
    };
  }

  @Override
  public Scratch scratch() {
    return new Scratch() {
      private byte[] content = {};
      private int size;

      @Override
      public void append(byte[] bytes, int offset, int length) {
        if (size + length > content.length) {
          content = LargeBuffers.copyOf(content, 2 * (size + length));
        }
        System.arraycopy(bytes, offset, content, size, length);
        size += length;
      }

      @Override
      public byte[] read(long position, int length) {
        int from = (int) Objects.checkFromIndexSize(position, length, size);
        return LargeBuffers.copyOfRange(content, from, from + length);
      }

      @Override
      public void close() {
        size = 0;
      }
    };
  }
}
