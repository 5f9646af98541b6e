// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import java.util.function.LongConsumer;

/** The limits and errors of reading one bucket, of which eight bytes can stand for 1,920 rows. */
final class Unpacking {
  /** MongoDB closes a bucket at 1,000 measurements or 125 KiB, which each of them may repeat. */
  private static final long MAX_BYTES = 128L << 20;

  /** Rows times fields, missing ones included. */
  private static final long MAX_CELLS = 1L << 25;

  private static final int OBJECT_BYTES = 64;
  private static final int COLUMN_BYTES = 192;
  private static final int CELL_WORK = 8;
  private static final int ID_CHARS = 60;

  private final Value id;
  private final WorkMeter meter;
  private final LongConsumer charge;
  private long bytes;
  private long cells;

  Unpacking(Value id, WorkMeter meter, LongConsumer charge) {
    this.id = id;
    this.meter = meter;
    this.charge = charge;
  }

  void cell() {
    meter.count(CELL_WORK);
    require(++cells <= MAX_CELLS, "it inflates to more than " + MAX_CELLS + " values");
  }

  void column(int nameBytes) {
    allocate(COLUMN_BYTES + nameBytes);
  }

  void allocate(int size) {
    meter.pass(size);
    bytes += OBJECT_BYTES + size;
    require(bytes <= MAX_BYTES, "it inflates to more than " + (MAX_BYTES >> 20) + " MiB");
    charge.accept(OBJECT_BYTES + size);
  }

  void require(boolean condition, String otherwise) {
    if (!condition) {
      throw refusal(otherwise);
    }
  }

  TapdbException refusal(String reason) {
    String name = id.isMissing() ? "" : " " + Json.beginning(id, ID_CHARS);
    return new TapdbException(
        ErrorCode.BAD_VALUE, "cannot read the time series bucket" + name + ": " + reason);
  }
}
