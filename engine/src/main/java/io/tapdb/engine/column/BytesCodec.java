// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import io.tapdb.invariant.io.LargeBuffers;
import java.util.Arrays;
import java.util.List;

/**
 * Compresses arrays of bytes: each leaves out the beginning and the end that it shares with the one
 * before.
 */
final class BytesCodec {
  private static final byte[] NONE = {};

  private BytesCodec() {}

  static void write(List<byte[]> values, ByteSink out) {
    int count = values.size();
    long[] lengths = new long[count];
    long[] heads = new long[count];
    long[] tails = new long[count];
    byte[] last = NONE;
    for (int i = 0; i < count; i++) {
      byte[] value = values.get(i);
      int differs = Arrays.mismatch(last, value);
      int head = differs < 0 ? value.length : differs;
      int tail = 0;
      while (head + tail < Math.min(last.length, value.length)
          && last[last.length - 1 - tail] == value[value.length - 1 - tail]) {
        tail++;
      }
      lengths[i] = value.length;
      heads[i] = head;
      tails[i] = tail;
      last = value;
    }
    out.putUnsigned(count);
    IntegerCodec.write(lengths, count, out);
    IntegerCodec.write(Arrays.copyOfRange(heads, 1, count), count - 1, out);
    IntegerCodec.write(Arrays.copyOfRange(tails, 1, count), count - 1, out);
    for (int i = 0; i < count; i++) {
      out.put(values.get(i), (int) heads[i], (int) (lengths[i] - heads[i] - tails[i]));
    }
  }

  static byte[][] read(ByteSource in) {
    int count = in.nextCount();
    long[] lengths = IntegerCodec.read(in, count);
    long[] heads = IntegerCodec.read(in, count - 1);
    long[] tails = IntegerCodec.read(in, count - 1);
    byte[][] values = new byte[count][];
    byte[] last = NONE;
    for (int i = 0; i < count; i++) {
      int head = i == 0 ? 0 : (int) heads[i - 1];
      int tail = i == 0 ? 0 : (int) tails[i - 1];
      byte[] value = LargeBuffers.copyOf(last, (int) lengths[i]);
      int own = value.length - head - tail;
      System.arraycopy(in.bytes(), in.skip(own), value, head, own);
      System.arraycopy(last, last.length - tail, value, head + own, tail);
      values[i] = value;
      last = value;
    }
    return values;
  }
}
