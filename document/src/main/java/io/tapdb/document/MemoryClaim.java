// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

/**
 * The part of the {@link SharedMemory} that one computation uses. It is taken in whole steps and
 * the first step is free, so small values never touch the shared counter. Belongs to one thread.
 */
public final class MemoryClaim implements AutoCloseable {
  public static final int STEP_BYTES = 1 << 20;

  /** A growing buffer has spare room, and exists twice while it is copied. */
  public static final int BUFFER_FACTOR = 3;

  private final SharedMemory shared;
  private long taken;

  public MemoryClaim(Operation operation) {
    this.shared = operation.memory();
  }

  /**
   * Sets the size of the claim.
   *
   * @throws TapdbException if it grows and that much is not free
   */
  public void resize(long bytes) {
    long wanted = bytes - bytes % STEP_BYTES;
    if (wanted != taken && !shared.change(wanted - taken)) {
      throw new TapdbException(
          ErrorCode.EXCEEDED_MEMORY_LIMIT,
          "a computed value needs too much memory: all running queries share "
              + shared.capacity()
              + " bytes for large values; compute smaller arrays, or give the node a larger heap");
    }
    taken = wanted;
  }

  /** Sets the size to what a buffer with this much content needs. */
  public void resizeForBuffer(long contentBytes) {
    resize(BUFFER_FACTOR * contentBytes);
  }

  @Override
  public void close() {
    resize(0);
  }
}
