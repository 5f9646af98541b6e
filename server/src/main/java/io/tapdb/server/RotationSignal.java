// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import io.tapdb.server.log.ServerLog;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * SIGUSR1 rotates the logs, as it does those of mongod. Left to its default, the signal would end
 * the process, so it is caught from the start, before there is a log.
 */
final class RotationSignal implements Runnable {
  private volatile ServerLog log;

  /** Catches the signal; by reflection, since javac warns of the JDK's only class for signals. */
  void install() {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      MethodHandle run =
          MethodHandles.publicLookup()
              .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
              .bindTo(this);
      signal
          .getMethod("handle", signal, handler)
          .invoke(
              null,
              signal.getConstructor(String.class).newInstance("USR1"),
              MethodHandleProxies.asInterfaceInstance(
                  handler, MethodHandles.dropArguments(run, 0, signal)));
    } catch (ReflectiveOperationException unavailable) {
      System.err.println(
          "tapdb: WARNING: this JVM cannot catch SIGUSR1; use the command logRotate");
    }
  }

  /** Sets the log to rotate. */
  void setLog(ServerLog opened) {
    log = opened;
  }

  @Override
  public void run() {
    ServerLog opened = log;
    if (opened != null) {
      opened.rotateAll();
    }
  }
}
