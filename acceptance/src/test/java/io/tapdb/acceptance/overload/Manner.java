// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import java.io.IOException;

/**
 * How a client sends its commands and reads the replies.
 *
 * @param connections each sends all commands
 * @param copies how often a connection sends the last command, without waiting for replies
 */
record Manner(Protocol protocol, Reading reading, int connections, int copies) {
  static final Manner PLAIN = new Manner(Protocol.WIRE, Reading.AT_ONCE, 1, 1);

  /** The wire protocol, or a call of the gRPC service. */
  enum Protocol {
    WIRE,
    RUN,
    RUN_JSON,
    SESSION,
    STREAM;

    Line connect(int port) throws IOException {
      return this == WIRE ? new WireLine(port) : new GrpcLine(port, this);
    }
  }

  /** What the client does with the replies to its last command. */
  enum Reading {
    AT_ONCE,
    SLOWLY,
    /** It leaves the cursors open. */
    FIRST_BATCH,
    NEVER
  }

  @Override
  public String toString() {
    return connections + " x " + copies + " by " + protocol + ", reading " + reading;
  }
}
