// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Value;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * The values of variables during an evaluation, by the slots assigned by the parser, and the
 * operation that the evaluation runs for. Belongs to one thread.
 */
public final class Variables {
  private static final int WORK_PER_STEP = 512;
  private static final int WORK_BETWEEN_CHECKS = 128 * WORK_PER_STEP;

  private static final int ELEMENT_BYTES = 72;

  private final Operation operation;
  private final RandomGenerator random;
  private Value[] slots = {};
  private long countBytes;
  private ArrayElementCache elements;

  /** How many expressions that count their memory are being evaluated, and what they hold. */
  private int scopes;

  private long held;
  private MemoryClaim claim;

  public Variables(Operation operation) {
    this(operation, null);
  }

  /** For an evaluation in which {@code $rand} draws from this source. */
  public Variables(Operation operation, RandomGenerator random) {
    this.operation = operation;
    this.random = random;
  }

  /** The source of random numbers of this evaluation, if it has one. */
  RandomGenerator randomOr(RandomGenerator otherwise) {
    return random == null ? otherwise : random;
  }

  Value get(int slot) {
    return slots[slot];
  }

  void set(int slot, Value value) {
    if (slot >= slots.length) {
      slots = Arrays.copyOf(slots, Math.max(4, slot * 2));
    }
    slots[slot] = value;
  }

  /**
   * Counts one iteration of a loop whose length the user controls, and regularly checks for
   * interrupts.
   */
  public void countStep() {
    countBytes(WORK_PER_STEP);
  }

  /** Counts bytes read or copied, and regularly checks for interrupts. */
  public void countBytes(long bytes) {
    countBytes += bytes;
    if (countBytes >= WORK_BETWEEN_CHECKS) {
      countBytes = 0;
      operation.checkForInterrupt();
    }
  }

  /** Begins to count memory, until {@link #leave}; returns what is held already. */
  public long enter() {
    scopes++;
    return held;
  }

  /** Counts memory that the current expression is about to use. */
  void hold(long bytes) {
    if (scopes > 0) {
      holdOnly(held + bytes);
    }
  }

  /** Counts bytes that the current expression is about to append to a buffer. */
  public void holdInBuffer(long bytes) {
    hold(MemoryClaim.BUFFER_FACTOR * bytes);
  }

  /** Counts one step of a loop that keeps an element in a list, a set or a map. */
  void holdElement() {
    countStep();
    hold(ELEMENT_BYTES);
  }

  /** The memory that is counted now. */
  long held() {
    return held;
  }

  /** Sets the memory that is counted, such as to an earlier amount after a step of a loop. */
  void holdOnly(long bytes) {
    held = bytes;
    if (claim == null && bytes >= MemoryClaim.STEP_BYTES) {
      claim = new MemoryClaim(operation);
    }
    if (claim != null) {
      claim.resize(bytes);
    }
  }

  /** Counts a result in place of all that was held to compute it. */
  Value keepOnly(Value result, long before) {
    // a small part of a large intermediate value must not keep that value alive
    boolean part =
        held - before >= MemoryClaim.STEP_BYTES && result.bytes().length / 2 > result.length();
    holdOnly(before + result.length());
    return part ? result.detached() : result;
  }

  /** Ends what {@link #enter} began; the outermost call gives all memory back. */
  public void leave() {
    if (--scopes == 0) {
      holdOnly(0);
      if (claim != null) {
        // variables may refer to large values, and a stage keeps them from row to row
        Arrays.fill(slots, null);
        elements = null;
        claim = null;
      }
    }
  }

  /** Finds elements of arrays by position. */
  ArrayElementCache elements() {
    if (elements == null) {
      elements = new ArrayElementCache();
    }
    return elements;
  }

  Operation operation() {
    return operation;
  }
}
