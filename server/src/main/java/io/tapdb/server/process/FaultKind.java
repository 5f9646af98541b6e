// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.replica.sync.InitialSyncFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The kind of fault that made a node stop itself. The operator has to react differently to each.
 */
enum FaultKind {
  /**
   * Out of memory. If the JVM itself notices, it ends the process before anything can be logged.
   */
  MEMORY("it has run out of memory: start it again, with more memory if this happens again"),

  /** An I/O error. Some errors of a store look like this too, although the disk is fine. */
  DISK(
      "a file could not be read or written: check the disk and start the node again; if it stops"
          + " again although the disk is fine, keep a copy of its folder and report this line"),

  /** An initial sync has used up its attempts, which says nothing about this node's disk. */
  COPY(
      "it has failed to copy the data of another member: do what the error says, and start it again"),

  /** Any other fault. It may happen again when the next start replays the oplog. */
  INVARIANT(
      "start it again, unless the error asks for something else; if it stops again, keep a copy of"
          + " its folder and report this line");

  private final String advice;

  FaultKind(String advice) {
    this.advice = advice;
  }

  static FaultKind of(Throwable fault) {
    FaultKind found = INVARIANT;
    Throwable cause = fault;
    // the chain of causes may contain a cycle
    for (int depth = 0; cause != null && depth < 100; depth++) {
      if (cause instanceof OutOfMemoryError) {
        return MEMORY;
      }
      if (cause instanceof InitialSyncFailedException) {
        return COPY;
      }
      if (cause instanceof IOException || cause instanceof UncheckedIOException) {
        found = DISK;
      }
      cause = cause.getCause();
    }
    return found;
  }

  /** The message of the log line. */
  String message() {
    return "The node stops because it cannot go on safely; " + advice;
  }
}
