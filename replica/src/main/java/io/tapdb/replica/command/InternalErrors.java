// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.replica.port.NodeLog;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Ends requests that run into a bug. Data are changed only on the commit lane, which stops the node
 * at any exception, so an exception that arrives here has left them as they were.
 *
 * @param count counts these requests
 * @param onFault called for damaged data, which stop the node
 */
public record InternalErrors(NodeLog log, LongAdder count, Consumer<Throwable> onFault) {
  private static final int LOG_INTERNAL_ERROR = 7310001;

  /** The trace of a stack overflow repeats itself for a thousand lines. */
  private static final int MAX_TRACE_CHARS = 16_000;

  void fail(Invocation invocation, Throwable bug) {
    count.increment();
    log.error(
        NodeLog.Component.COMMAND,
        LOG_INTERNAL_ERROR,
        "A command failed in a way it should not",
        new DocWriter()
            .put("command", String.valueOf(invocation.command().firstName()))
            .put("trace", trace(bug)));
    if (bug instanceof DamagedDataException) {
      onFault.accept(bug);
    }
    invocation.fail(
        new TapdbException(
            ErrorCode.INTERNAL_ERROR, "an internal error occurred; the server log has more"));
  }

  private static String trace(Throwable bug) {
    StringWriter trace = new StringWriter();
    bug.printStackTrace(new PrintWriter(trace));
    return trace.getBuffer().substring(0, Math.min(trace.getBuffer().length(), MAX_TRACE_CHARS));
  }
}
