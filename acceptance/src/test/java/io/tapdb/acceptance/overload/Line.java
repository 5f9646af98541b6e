// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import io.tapdb.document.bson.Doc;
import java.io.IOException;

/** A connection to a node on this machine that reads only when it is told to. */
interface Line extends AutoCloseable {
  /** Sends a command, which has a field {@code $db}, without waiting for the node. */
  void send(Doc command);

  /**
   * Waits for the next reply.
   *
   * @throws IOException if either side has closed the connection
   */
  Answer receive() throws IOException;

  /** Any thread may call this. */
  @Override
  void close();
}
