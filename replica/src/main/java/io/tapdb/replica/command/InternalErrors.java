// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.NodeLog;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.function.Consumer;

/**
 * Ends requests that fail because of a fault in the node, and logs the fault.
 *
 * @param onFault called for broken invariants, which stop the node
 */
public record InternalErrors(NodeLog log, Consumer<Throwable> onFault) {
  private static final int LOG_INTERNAL_ERROR = 7310001;

  void fail(Invocation invocation, RuntimeException broken) {
    report(invocation, broken);
    invocation.fail(
        new TapdbException(
            ErrorCode.UNKNOWN_ERROR, "an internal error occurred; the server log has more"));
  }

  private void report(Invocation invocation, RuntimeException broken) {
    StringWriter trace = new StringWriter();
    broken.printStackTrace(new PrintWriter(trace));
    log.error(
        NodeLog.Component.COMMAND,
        LOG_INTERNAL_ERROR,
        "A command failed in a way it should not",
        new DocWriter()
            .put("command", String.valueOf(invocation.command().firstName()))
            .put("trace", trace.toString()));
    if (broken instanceof IllegalStateException) {
      onFault.accept(broken);
    }
  }
}
