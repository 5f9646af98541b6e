// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.BitSet;
import java.util.function.IntFunction;

/** One measurement as a document. */
record RowSlice(byte[] series, byte[] key, Doc whole) implements Slice {
  @Override
  public int size() {
    return 1;
  }

  @Override
  public long time(int row) {
    return SeriesKey.time(key);
  }

  @Override
  public long recordId(int row) {
    return SeriesKey.recordId(key);
  }

  @Override
  public byte[] key(int row) {
    return key;
  }

  @Override
  public Doc document(int row, Fields fields) {
    return whole;
  }

  @Override
  public IntFunction<Value> values(String name) {
    return row -> whole.get(name);
  }

  @Override
  public boolean isConstant(String name) {
    return true;
  }

  @Override
  public boolean mayHave(String path, Value low, Value high) {
    return true;
  }

  @Override
  public BitSet rowsThatMayHave(String path, Value low, Value high) {
    return BitSet.valueOf(new long[] {1});
  }

  @Override
  public long searchWork() {
    return whole.length();
  }

  @Override
  public long decodedBytes() {
    return 0;
  }

  @Override
  public long documentBytes() {
    return whole.length();
  }

  @Override
  public Slice part(int from, int to) {
    return from < to ? this : null;
  }
}
