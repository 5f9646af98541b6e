// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Operation;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * The values of variables during an evaluation, by the slots assigned by the parser, and the
 * operation that the evaluation runs for. Belongs to one thread.
 */
public final class Variables {
  /** Arithmetic and functions of decimals take up to a millisecond. */
  private static final int WORK_PER_DECIMAL = 4096;

  private static final int ELEMENT_BYTES = 72;

  private final Operation operation;
  private final WorkMeter meter;
  private final RandomGenerator random;
  private Value[] slots = {};

  /** The slots from this one on are empty. */
  private int bound;

  private ArrayElementCache elements;

  /**
   * The cache between evaluations. Its memory is not counted then, so the collector may take it.
   */
  private WeakReference<ArrayElementCache> idleElements;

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
    this.meter = operation.meter();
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
    bound = Math.max(bound, slot + 1);
  }

  /** The number of slots in use, for {@link #unbind}. */
  int bound() {
    return bound;
  }

  /** Empties the later slots, whose values are no longer counted and must not be kept alive. */
  void unbind(int kept) {
    while (bound > kept) {
      slots[--bound] = null;
    }
  }

  /**
   * Counts one iteration of a loop whose length the user controls, and regularly checks for
   * interrupts.
   */
  public void countStep() {
    meter.step();
  }

  /** Counts bytes read or copied, and regularly checks for interrupts. */
  public void countBytes(long bytes) {
    meter.count(bytes);
  }

  /** Counts the work on an operand. */
  void countOperand(Value operand) {
    if (operand.type() == BsonTypes.DECIMAL128) {
      meter.count(WORK_PER_DECIMAL);
    } else {
      meter.pass(operand.length());
    }
  }

  /** Where the work of the evaluation is counted. */
  public WorkMeter meter() {
    return meter;
  }

  /** Begins to count memory, until {@link #leave}; returns what is held already. */
  public long enter() {
    scopes++;
    return held;
  }

  /** Counts memory that the current expression is about to use. */
  public void hold(long bytes) {
    if (scopes > 0) {
      holdOnly(held + bytes);
    }
  }

  /** Counts bytes that the current expression is about to append to a buffer. */
  public void holdInBuffer(long bytes) {
    meter.pass(bytes);
    hold(MemoryClaim.BUFFER_FACTOR * bytes);
  }

  /** Counts one step of a loop that keeps an element in a list, a set or a map. */
  void holdElement() {
    countStep();
    hold(ELEMENT_BYTES);
  }

  /** Whether the request can spare the memory for a list that it could do without. */
  boolean hasRoomForElements(int count) {
    try (MemoryClaim trial = new MemoryClaim(operation)) {
      return trial.tryResize((long) ELEMENT_BYTES * count);
    }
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
    boolean freesMuch = held - before >= MemoryClaim.STEP_BYTES;
    boolean part = freesMuch && result.bytes().length / 2 > result.length();
    if (freesMuch) {
      // nor must the cache
      elements = null;
    }
    holdOnly(before + result.length());
    return part ? result.detached() : result;
  }

  /** Ends what {@link #enter} began; the outermost call gives all memory back. */
  public void leave() {
    if (--scopes == 0) {
      holdOnly(0);
      claim = null;
      elements = null;
    }
  }

  /** Finds elements of arrays by position. */
  ArrayElementCache elements() {
    if (elements == null && idleElements != null) {
      elements = idleElements.get();
    }
    if (elements == null) {
      elements = new ArrayElementCache();
      idleElements = new WeakReference<>(elements);
    }
    return elements;
  }

  Operation operation() {
    return operation;
  }
}
