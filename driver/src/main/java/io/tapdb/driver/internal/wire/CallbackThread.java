// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.wire;

/**
 * Marks a thread that is completing calls, and so runs user callbacks.
 *
 * <p>Such a thread must not wait for another reply, because it is usually the only one that could
 * deliver it.
 */
final class CallbackThread {
  private static final ThreadLocal<CallbackThread> OF_THREAD =
      ThreadLocal.withInitial(CallbackThread::new);

  private int depth;

  private CallbackThread() {}

  /** Marks this thread until {@link #leave}. */
  static CallbackThread enter() {
    CallbackThread delivery = OF_THREAD.get();
    delivery.depth++;
    return delivery;
  }

  void leave() {
    depth--;
  }

  /** Whether this thread is marked. */
  static boolean inFlight() {
    return OF_THREAD.get().depth > 0;
  }
}
