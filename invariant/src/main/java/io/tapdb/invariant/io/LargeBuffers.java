// SPDX-License-Identifier: Apache-2.0
package io.tapdb.invariant.io;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Allocates the arrays whose size comes from data or from a request. A large one first passes the
 * {@link Gate} of its thread, which may wait for room in the heap, or throw. Nothing has to be
 * given back. A thread without a gate, as in replication, elections and tools, allocates at once.
 *
 * <p>{@code UngatedArraysTest} finds the large arrays that a node allocates in any other way.
 */
public final class LargeBuffers {
  /** Smaller arrays of all threads together fit into the heap. */
  public static final int MIN_BYTES = 256 << 10;

  /** Decides when the thread that it belongs to may allocate a large buffer. */
  public interface Gate {
    /**
     * Returns when there is room; throws if the thread's request is refused or interrupted.
     *
     * @param beforeWaiting runs first if there is no room at once
     */
    void admit(long bytes, Runnable beforeWaiting);

    /** See {@link LargeBuffers#await}. */
    default boolean await(BooleanSupplier charge) {
      return false;
    }
  }

  /** Code that allocates large buffers by itself. */
  public interface Allocation<T, E extends Exception> {
    T get() throws E;
  }

  private static final ThreadLocal<@Nullable Gate> GATE = new ThreadLocal<>();

  private LargeBuffers() {}

  /** Sets the gate of this thread; null for none. */
  public static void setGate(@Nullable Gate gate) {
    GATE.set(gate);
  }

  /** As {@code new byte[length]}. */
  public static byte[] allocate(int length) {
    admit(length);
    return new byte[length];
  }

  /** As {@link Arrays#copyOf(byte[], int)}. */
  public static byte[] copyOf(byte[] bytes, int length) {
    admit(length);
    return Arrays.copyOf(bytes, length);
  }

  /** As {@link Arrays#copyOf(int[], int)}. */
  public static int[] copyOf(int[] numbers, int length) {
    admit((long) length * Integer.BYTES);
    return Arrays.copyOf(numbers, length);
  }

  /** As {@link Arrays#copyOf(long[], int)}. */
  public static long[] copyOf(long[] numbers, int length) {
    admit((long) length * Long.BYTES);
    return Arrays.copyOf(numbers, length);
  }

  /** As {@link Arrays#copyOfRange(byte[], int, int)}. */
  public static byte[] copyOfRange(byte[] bytes, int from, int to) {
    admit(to - from);
    return Arrays.copyOfRange(bytes, from, to);
  }

  /** Decodes UTF-8. */
  public static String string(byte[] utf8, int offset, int length) {
    admit(length);
    return new String(utf8, offset, length, StandardCharsets.UTF_8);
  }

  /** Encodes a text as UTF-8. */
  public static byte[] utf8(String text) {
    admit(text.length());
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Runs an allocation of about that size, such as a call of a library. */
  public static <T, E extends Exception> T take(long bytes, Allocation<T, E> allocation) throws E {
    admit(bytes);
    return allocation.get();
  }

  /** The same for a caller that holds something which it should give up while it waits. */
  public static <T, E extends Exception> T take(
      long bytes, Runnable beforeWaiting, Allocation<T, E> allocation) throws E {
    if (bytes >= MIN_BYTES) {
      pass(bytes, beforeWaiting);
    }
    return allocation.get();
  }

  /** Waits as for a buffer of that size, which the caller is about to allocate in small pieces. */
  public static void admit(long bytes) {
    if (bytes >= MIN_BYTES) {
      pass(bytes, () -> {});
    }
  }

  /**
   * Tries a charge to a memory account until it succeeds, for a few seconds at most. Returns false
   * at once on a thread that must not wait, and throws if its request is interrupted.
   */
  public static boolean await(BooleanSupplier charge) {
    Gate gate = GATE.get();
    return gate != null && gate.await(charge);
  }

  private static void pass(long bytes, Runnable beforeWaiting) {
    Gate gate = GATE.get();
    if (gate != null) {
      gate.admit(bytes, beforeWaiting);
    }
  }
}
