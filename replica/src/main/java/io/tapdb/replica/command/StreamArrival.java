// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tapdb.replica.data.NodeData;
import java.util.Arrays;

/**
 * Notes how far the data are when a request arrives that may open a change stream. Its client may
 * write on another connection at once, and that write can be done before a worker builds the
 * stream.
 *
 * <p>A rollback ends all requests that have arrived, so no stream begins at a place that is gone.
 */
public record StreamArrival(NodeData data) {
  private static final byte[] AGGREGATE = "aggregate\0".getBytes(US_ASCII);

  /** After the length of the command and the type of its first field. */
  private static final int NAME_AT = Integer.BYTES + 1;

  private static final int NAME_END = NAME_AT + AGGREGATE.length;

  /** Looks only at the command's name, because a long request is not parsed on this thread. */
  void note(Invocation invocation, byte[] unchecked) {
    if (unchecked.length >= NAME_END
        && Arrays.equals(unchecked, NAME_AT, NAME_END, AGGREGATE, 0, AGGREGATE.length)) {
      var unused = data.use(() -> invocation.arrivedAt(data.engine().published()));
    }
  }
}
