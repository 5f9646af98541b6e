// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.KeyRange;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.DiskErrors;
import io.tapdb.oplog.DiskFullException;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Combines table and key into one key of RocksDB, and classifies its errors. */
final class RocksKeys {
  static final int PREFIX = 4;

  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private RocksKeys() {}

  static byte[] key(int table, byte[] key) {
    byte[] joined = LargeBuffers.allocate(PREFIX + key.length);
    INT.set(joined, 0, table);
    System.arraycopy(key, 0, joined, PREFIX, key.length);
    return joined;
  }

  static int table(byte[] key) {
    return (int) INT.get(key, 0);
  }

  /** The first key of a table, which is also the end of the table before it. */
  static byte[] first(int table) {
    byte[] key = new byte[PREFIX];
    INT.set(key, 0, table);
    return key;
  }

  static KeyRange whole(int table) {
    return new KeyRange(first(table), first(table + 1));
  }

  static byte[] low(int table, KeyRange range) {
    return range.low() == null ? first(table) : key(table, range.low());
  }

  static byte[] high(int table, KeyRange range) {
    return range.high() == null ? first(table + 1) : key(table, range.high());
  }

  static byte[] withoutPrefix(byte[] key) {
    return LargeBuffers.copyOfRange(key, PREFIX, key.length);
  }

  static IOException toIoException(RocksDBException failure) {
    return isNoSpace(failure) || DiskFullException.isReportedBy(failure.getMessage())
        ? new DiskFullException(failure.getMessage())
        : failed(failure);
  }

  private static IOException failed(RocksDBException failure) {
    return new IOException(
        failure.getMessage(), isDamage(failure) ? new StoreDamagedException(failure) : failure);
  }

  /** Whether a file is not what was written, is missing, or lies on a part of a disk that fails. */
  static boolean isDamage(RocksDBException failure) {
    Status status = failure.getStatus();
    String message = String.valueOf(failure.getMessage());
    return (status != null && status.getCode() == Status.Code.Corruption)
        || message.contains("No such file")
        || (message.contains("Input/output error") && message.contains("read"));
  }

  /**
   * Like {@link #toIoException}, for a failure to write only RocksDB's own metadata. RocksDB
   * recovers by itself from a full disk, but repeats any other background error until it is
   * reopened. A node does that after a lack of descriptors, so only these two count as a full disk.
   */
  static IOException toMetadataIoException(RocksDBException failure) {
    return isNoSpace(failure) || DiskErrors.isOfFileLimit(failure)
        ? toIoException(failure)
        : failed(failure);
  }

  private static boolean isNoSpace(RocksDBException failure) {
    Status status = failure.getStatus();
    return status != null && status.getSubCode() == Status.SubCode.NoSpace;
  }
}
