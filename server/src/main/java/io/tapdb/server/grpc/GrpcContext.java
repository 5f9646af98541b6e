// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.tapdb.document.WouldBlock;
import io.tapdb.proto.v1.RunRequest;
import io.tapdb.replica.port.Dispatcher;
import io.tapdb.replica.port.Limits;
import io.tapdb.server.port.Arrival;
import io.tapdb.server.port.Caller;
import io.tapdb.server.port.ConnectionMemory;
import java.util.concurrent.Executor;

/**
 * What all calls of the gRPC front end share.
 *
 * @param workers threads that parse and write long JSON
 */
record GrpcContext(Dispatcher dispatcher, Limits limits, Executor workers) {
  /** What two bytes of an array in JSON become in a growing buffer of BSON. */
  private static final long ELEMENT_BYTES = 24;

  private static final long FREE_BYTES = 4 << 20;

  /**
   * Runs what starts a request, in such a way that it does not hold the event loop: on a worker if
   * it has long JSON to parse, else in the caller's turn. The request is charged while it waits.
   */
  void start(Caller caller, RunRequest request, Runnable work) {
    ConnectionMemory memory = caller.memory();
    int jsonBytes = Payloads.jsonLength(request);
    if (jsonBytes > WouldBlock.SHORT_BYTES) {
      // the text, and the BSON that it becomes
      Arrival parsing = memory.arrived(2L * jsonBytes);
      workers.execute(
          () -> {
            try {
              parse(memory, request, work);
            } finally {
              parsing.end();
            }
          });
    } else if (caller.pacer().mayStart()) {
      work.run();
    } else {
      int bytes = request.getSerializedSize();
      memory.countReceived(bytes);
      caller
          .pacer()
          .inNextTurn(
              () -> {
                memory.countReceived(-bytes);
                work.run();
              });
    }
  }

  /**
   * Long arrays are parsed one at a time, so that ordinary loads overdraw little. A connection that
   * had to be closed for memory gets nothing parsed.
   */
  private void parse(ConnectionMemory memory, RunRequest request, Runnable work) {
    long bytes = ELEMENT_BYTES * Payloads.elements(request);
    if (bytes > FREE_BYTES) {
      parseAlone(memory, bytes, work);
    } else if (!memory.isClosing()) {
      work.run();
    }
  }

  private synchronized void parseAlone(ConnectionMemory memory, long bytes, Runnable work) {
    Arrival elements = memory.arrived(bytes);
    try {
      if (!memory.isClosing()) {
        work.run();
      }
    } finally {
      elements.end();
    }
  }
}
