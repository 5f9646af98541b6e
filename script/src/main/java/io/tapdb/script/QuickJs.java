// SPDX-License-Identifier: Apache-2.0
package io.tapdb.script;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.script.ScriptEngine;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The engine for server-side JavaScript. It loads QuickJS when the first script runs. */
public final class QuickJs implements ScriptEngine {
  private static final AtomicBoolean IS_BEGUN = new AtomicBoolean();
  private static final CountDownLatch LOADING = new CountDownLatch(1);

  /** Initialised at its first use, and shared by all nodes of a JVM. */
  private static final class Loaded {
    static final Image IMAGE = new Image();
  }

  @Override
  public Sandbox open(Host host) {
    if (LOADING.getCount() > 0 && IS_BEGUN.getAndSet(true)) {
      awaitLoad(host.operation());
    }
    try {
      return new QuickJsSandbox(Loaded.IMAGE, host);
    } finally {
      LOADING.countDown();
    }
  }

  /** Loading takes seconds, in which the other scripts must give way, and can be killed. */
  private static void awaitLoad(Operation operation) {
    try {
      while (!LOADING.await(1, TimeUnit.MILLISECONDS)) {
        operation.meter().checkNow();
      }
    } catch (InterruptedException ending) {
      throw new TapdbException(ErrorCode.INTERRUPTED_AT_SHUTDOWN, "the node is shutting down");
    }
  }
}
