// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.net;

import io.tapdb.document.bson.Doc;
import io.tapdb.replica.port.Connection;
import io.tapdb.sim.time.ProcessRun;
import java.util.function.Consumer;

/** Gives the connection on which a request or a stream reaches a process, once it is logged in. */
public interface Connections {
  /**
   * Calls one of the two callbacks, at once or in a later event of the process that is called.
   *
   * @param request the command, or null for a stream
   * @param refused called if the login fails
   */
  void use(ProcessRun caller, int to, Doc request, Consumer<Connection> ready, Runnable refused);
}
