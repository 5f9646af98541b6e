// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.batch;

import io.tapdb.document.Operation;
import io.tapdb.document.Reservation;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The work of one thread on one batch of a request. It counts all vectors and values that it makes,
 * and is given up when they exceed a limit, or what the node can spare. It runs no JavaScript.
 */
public final class BatchWork implements Operation, AutoCloseable {
  private static final long MAX_BYTES = 32 << 20;
  private static final long STEP_BYTES = 128 << 10;

  /**
   * Nobody wants the result any more, or the rows had better be read one by one, in less memory.
   */
  public static final class GivenUp extends RuntimeException {
    private static final long serialVersionUID = 1;

    private GivenUp() {
      super(null, null, false, false);
    }
  }

  private final Operation request;
  private final Reservation reservation;
  private final WorkMeter meter = new WorkMeter(this);
  private final BooleanSupplier isWanted;
  private final boolean isPrepaid;
  private long held;
  private long charged;

  /** Work that is also given up once it is no longer wanted. */
  public BatchWork(Operation request, BooleanSupplier isWanted) {
    this(request, isWanted, false);
  }

  private BatchWork(Operation request, BooleanSupplier isWanted, boolean isPrepaid) {
    this.request = request;
    this.reservation = request.memory();
    this.isWanted = isWanted;
    this.isPrepaid = isPrepaid;
  }

  /** For any number of batches whose size is bounded and paid for; it need not be closed. */
  public static BatchWork prepaid(Operation request) {
    return new BatchWork(request, () -> true, true);
  }

  /**
   * Counts memory and the work of filling it.
   *
   * @throws GivenUp if there is no room
   */
  public void hold(long bytes) {
    meter.pass(bytes);
    held += bytes;
    if (held > charged && !isPrepaid) {
      long more = held - charged + STEP_BYTES;
      if (held > MAX_BYTES || !reservation.tryGrowSparingly(more)) {
        throw new GivenUp();
      }
      charged += more;
    }
  }

  /** Counts a vector that has been made, and returns it. */
  public @Nullable ValueVector hold(@Nullable ValueVector vector) {
    hold(vector == null ? 0 : vector.heapBytes());
    return vector;
  }

  /** Counts a value that goes into a vector, and returns it. */
  public Value hold(Value value) {
    hold(ValueVector.isInline(value.type()) ? 0 : (long) ValueVector.ENTRY_BYTES + value.length());
    return value;
  }

  /** Counts the place of so many rows in a vector. */
  public void holdRows(int rows) {
    hold((long) ValueVector.ROW_BYTES * rows);
  }

  @Override
  public void checkForInterrupt() {
    if (!isWanted.getAsBoolean()) {
      throw new GivenUp();
    }
    request.meter().checkNow();
  }

  @Override
  public Reservation memory() {
    return reservation;
  }

  @Override
  public WorkMeter meter() {
    return meter;
  }

  @Override
  public void close() {
    reservation.shrink(charged);
    charged = 0;
  }
}
