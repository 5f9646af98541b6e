// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.bson.Doc;
import java.io.IOException;

/** Where the audit events of a node are kept. Thread-safe. */
public interface AuditTrail {
  /** The query that an event has to match to be kept; empty for all events. */
  Doc filter();

  /**
   * Appends an event; when this returns, the event outlives the process.
   *
   * @throws IOException if it cannot be written, which ends the node
   */
  void append(Doc event) throws IOException;

  /**
   * Begins a new file, and renames the old one unless that is left to another program.
   *
   * @throws IOException if that fails; events then continue to go to the old file
   */
  void rotate() throws IOException;
}
