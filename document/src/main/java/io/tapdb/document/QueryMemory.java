// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

/**
 * What the stages of one query hold. The count is exact, and the request that runs the query is
 * charged for it in whole steps, so a small query never touches the shared counters and is never
 * refused. Between requests the count is charged by whoever keeps the query as a cursor; a later
 * request pays only for what it adds. Used by one thread at a time.
 */
public final class QueryMemory implements AutoCloseable {
  /** The first step is free. A stage that can spill keeps at least this much before it does. */
  public static final int STEP_BYTES = 256 << 10;

  private Reservation request;
  private long bytes;

  /** What the keeper of the cursor pays for, and what the request does. */
  private long kept;

  private long charged;

  public QueryMemory(Reservation request) {
    this.request = request;
  }

  /**
   * An empty part for one stage.
   *
   * @param purpose completes "not enough memory for"
   */
  public Part part(String purpose) {
    return new Part(purpose);
  }

  /** The sum of all parts. */
  public long bytes() {
    return bytes;
  }

  /** Charges further growth to the request that continues the query. */
  public void continueIn(Reservation next) {
    if (next != request) {
      release();
      request = next;
    }
  }

  /** Ends the charge to the request, after which the caller pays for {@link #bytes}. */
  public void handOver() {
    release();
    kept = bytes;
  }

  private void release() {
    request.shrink(charged);
    charged = 0;
  }

  /** Gives back what parts still hold; afterwards nothing is charged. */
  @Override
  public void close() {
    continueIn(Reservation.UNCOUNTED);
  }

  /** What one stage holds. It may be used again after it was closed. */
  public final class Part implements AutoCloseable {
    private final String purpose;
    private long size;

    private Part(String purpose) {
      this.purpose = purpose;
    }

    /**
     * Sets the size.
     *
     * @throws TapdbException with {@link ErrorCode#EXCEEDED_MEMORY_LIMIT} if there is no room
     */
    public void resize(long wanted) {
      long more = uncharged(wanted);
      if (more > 0) {
        request.grow(more, purpose);
      }
      settle(wanted, more);
    }

    /** Changes the size as {@link #resize} does, but not below zero. */
    public void add(long difference) {
      resize(Math.max(0, size + difference));
    }

    /** Sets the size if there is room to spare, for a stage that can spill or do without. */
    public boolean tryResize(long wanted) {
      long more = uncharged(wanted);
      if (more > 0 && !request.tryGrowSparingly(more)) {
        return false;
      }
      settle(wanted, more);
      return true;
    }

    /** How the charge to the request changes with this size. */
    private long uncharged(long wanted) {
      long added = Math.max(0, bytes - size + wanted - kept);
      long more = added - added % STEP_BYTES - charged;
      return wanted > size ? more : Math.min(0, more);
    }

    private void settle(long wanted, long more) {
      if (more < 0) {
        request.shrink(-more);
      }
      charged += more;
      bytes += wanted - size;
      size = wanted;
    }

    @Override
    public void close() {
      resize(0);
    }
  }
}
