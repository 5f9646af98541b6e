// SPDX-License-Identifier: Apache-2.0
package io.tapdb.script;

import io.tapdb.document.script.ScriptEngine;

/** The engine for server-side JavaScript. It loads QuickJS when the first script runs. */
public final class QuickJs implements ScriptEngine {
  /** Initialised at its first use, and shared by all nodes of a JVM. */
  private static final class Loaded {
    static final Image IMAGE = new Image();
  }

  @Override
  public Sandbox open(Host host) {
    return new QuickJsSandbox(Loaded.IMAGE, host);
  }
}
