// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.bson.ByteRanges;
import java.util.function.BinaryOperator;

/** A cursor over records of layers that gives whole records where those have patches. */
final class PatchedRecords implements EntryCursor {
  private final int table;
  private final EntryCursor records;
  private final BinaryOperator<byte[]> complete;

  /** The present record, once it has been asked for. */
  private byte[] whole;

  /**
   * Takes over a cursor.
   *
   * @param complete gives the record for its key and its patch
   */
  PatchedRecords(int table, EntryCursor records, BinaryOperator<byte[]> complete) {
    this.table = table;
    this.records = records;
    this.complete = complete;
  }

  @Override
  public boolean next() {
    whole = null;
    return records.next();
  }

  @Override
  public byte[] key() {
    return records.key();
  }

  @Override
  public byte[] value() {
    if (whole == null) {
      byte[] value = records.value();
      whole = RecordPatch.isPatch(table, value) ? complete.apply(records.key(), value) : value;
    }
    return whole;
  }

  @Override
  public void deferValues() {
    records.deferValues();
  }

  @Override
  public ByteRanges deferred() {
    return records.deferred();
  }

  @Override
  public void seek(byte[] bound) {
    records.seek(bound);
  }

  @Override
  public void whileSkipping(Runnable check) {
    records.whileSkipping(check);
  }

  @Override
  public void close() {
    records.close();
  }
}
