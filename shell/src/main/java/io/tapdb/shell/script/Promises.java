// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import java.util.function.BooleanSupplier;
import org.graalvm.polyglot.Value;
import org.graalvm.polyglot.proxy.ProxyExecutable;

/** Reads the results of promises. */
final class Promises {
  private Promises() {}

  /**
   * The result of a promise, or null of JavaScript if nothing settles it.
   *
   * @param nextTimer waits for the next timer and runs it; false if there is none
   */
  static Value settled(Value promise, BooleanSupplier nextTimer) {
    Value[] outcome = new Value[1];
    Value[] failure = new Value[1];
    promise.invokeMember(
        "then",
        (ProxyExecutable) arguments -> outcome[0] = arguments[0],
        (ProxyExecutable) arguments -> failure[0] = arguments[0]);
    boolean waiting = true;
    while (waiting) {
      waiting = outcome[0] == null && failure[0] == null && nextTimer.getAsBoolean();
    }
    if (failure[0] != null) {
      throw failure[0].throwException();
    }
    return outcome[0] == null ? promise.getContext().asValue(null) : outcome[0];
  }
}
