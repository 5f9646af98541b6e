// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.invariant.InvariantViolation;
import io.tapdb.oplog.DiskErrors;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Reports the bugs that requests, links, clones and expiry run into. Data are changed only on the
 * commit lane, which stops the node at any exception, so an exception that arrives here has left
 * them as they were.
 *
 * @param count counts these bugs
 * @param onFault stops the node; called if the store cannot be read although it is not damaged and
 *     descriptors are free, and for a violated invariant, which an event loop would only log
 * @param damage answers failures that are no bugs, but caused by damaged files
 */
public record InternalErrors(
    NodeLog log, LongAdder count, Consumer<Throwable> onFault, DamageErrors damage) {
  private static final int LOG_INTERNAL_ERROR = 7310001;

  /** The trace of a stack overflow repeats itself for a thousand lines. */
  private static final int MAX_TRACE_CHARS = 16_000;

  /**
   * The error for a failure: itself if it is a {@link TapdbException}, else code 1.
   *
   * @param work the name of the command, or of the node's own work
   */
  public TapdbException errorFor(String work, Throwable failure) {
    TapdbException known =
        failure instanceof TapdbException refused ? refused : damage.errorFor(failure);
    if (known == null
        && failure instanceof DamagedDataException
        && DiskErrors.isOfFileLimit(failure)) {
      return new TapdbException(ErrorCode.OPERATION_FAILED, failure.getMessage());
    }
    return known != null ? known : report(work, failure);
  }

  /** Gives the client of a request the error for a failure; that may have to wait. */
  public void answer(String command, Throwable failure, Consumer<TapdbException> client) {
    if (!damage.answer(failure, client)) {
      client.accept(errorFor(command, failure));
    }
  }

  private TapdbException report(String work, Throwable bug) {
    count.increment();
    log.error(
        NodeLog.Component.COMMAND,
        LOG_INTERNAL_ERROR,
        "A command failed in a way it should not",
        new DocWriter().put("command", work).put("trace", trace(bug)));
    if (bug instanceof DamagedDataException || bug instanceof InvariantViolation) {
      onFault.accept(bug);
    }
    return new TapdbException(
        ErrorCode.INTERNAL_ERROR, "an internal error occurred; the server log has more");
  }

  private static String trace(Throwable bug) {
    StringWriter trace = new StringWriter();
    bug.printStackTrace(new PrintWriter(trace));
    return trace.getBuffer().substring(0, Math.min(trace.getBuffer().length(), MAX_TRACE_CHARS));
  }
}
