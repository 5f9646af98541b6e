// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.Scripts;
import io.tapdb.document.script.ScriptEngine;

/** The sandbox of one request: opened for its first script, and closed by any thread at its end. */
final class RequestScripts {
  /** For the node's own operations, which never run JavaScript. */
  static final RequestScripts REFUSED = new RequestScripts(null, null);

  private final Scripting scripting;
  private final RunningOperation request;
  private volatile ScriptEngine.Sandbox sandbox;

  RequestScripts(Scripting scripting, RunningOperation request) {
    this.scripting = scripting;
    this.request = request;
  }

  void checkEnabled(AnyErrorCode code) {
    if (scripting == null) {
      Operation.UNSTOPPABLE.checkJavaScript(code);
    } else {
      scripting.checkEnabled(code);
    }
  }

  Scripts sandbox() {
    if (scripting == null) {
      return Operation.UNSTOPPABLE.scripts();
    }
    request.meter().requireTime();
    ScriptEngine.Sandbox own = sandbox;
    if (own == null) {
      own = scripting.open(request);
      sandbox = own;
      if (request.hasEnded()) {
        own.close();
      }
    }
    return own;
  }

  void close() {
    ScriptEngine.Sandbox own = sandbox;
    if (own != null) {
      sandbox = null;
      own.close();
    }
  }
}
