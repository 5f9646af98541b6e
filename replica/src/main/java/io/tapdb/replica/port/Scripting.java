// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.script.ScriptEngine;

/** A node's server-side JavaScript, as a request sees it. */
public interface Scripting {
  /** Throws with that code unless the operator has turned JavaScript on. */
  void checkEnabled(AnyErrorCode code);

  /** A sandbox that the request pays for and can interrupt. The caller closes it. */
  ScriptEngine.Sandbox open(RunningOperation request);
}
