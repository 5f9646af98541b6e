// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.TransientError;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.admission.HeapShortage;
import io.tapdb.replica.node.Cursors;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.replica.session.TransactionUse;

/** The error labels of replies, by which drivers decide whether to retry. */
final class ErrorLabels {
  private static final String FIELD = "errorLabels";
  private static final String RETRYABLE = "RetryableWriteError";
  private static final String NOTHING_WRITTEN = "NoWritesPerformed";
  private static final String TRANSIENT = "TransientTransactionError";
  private static final String RESUMABLE = "ResumableChangeStreamError";

  private static final Doc OF_OVERLOAD = labelsOfOverload().close().build();

  private ErrorLabels() {}

  private static DocWriter labelsOfOverload() {
    return new DocWriter(64)
        .openArray(FIELD)
        .add("SystemOverloadedError")
        .add("RetryableError")
        .add(NOTHING_WRITTEN);
  }

  /**
   * Lets a change stream resume whose getMore was refused by an overloaded node, or ended because
   * the heap was short. A limit that its pipeline exceeds stays final, because it would do so
   * again.
   */
  static TapdbException resumable(RunningOperation operation, TapdbException failure) {
    boolean refused = OF_OVERLOAD.equals(failure.details());
    boolean ended =
        HeapShortage.is(failure)
            || (failure.code() == ErrorCode.EXCEEDED_MEMORY_LIMIT && operation.isStopped());
    if (!(refused || ended) || !continuesStream(operation.command())) {
      return failure;
    }
    DocWriter labels = refused ? labelsOfOverload() : new DocWriter(64).openArray(FIELD);
    return new TapdbException(
        failure.code(), failure.getMessage(), labels.add(RESUMABLE).close().build());
  }

  private static boolean continuesStream(Doc command) {
    Value id = command.get("getMore");
    return id.type() == BsonTypes.INT64 && Cursors.isOfStream(id.int64());
  }

  /**
   * The error for a request that an overloaded node did not start. Drivers that know its labels
   * retry any such request after a pause; if they give up, they report the failure of an earlier
   * attempt that may have written.
   */
  static TapdbException overloaded(ErrorCode code, String message) {
    return new TapdbException(code, message, OF_OVERLOAD);
  }

  /**
   * Writes the labels of a request's error, if it has any.
   *
   * @param request a retryable write, or a request of a transaction
   * @param wrote whether the request may have changed something
   */
  static void write(Invocation request, int code, boolean wrote, DocWriter reply) {
    TransactionUse transaction = request.transactionUse();
    if (transaction != null && transaction.fields().isStatement()) {
      if (TransientError.TRANSACTION.has(code) || TransientError.RETRYABLE_WRITE.has(code)) {
        reply.openArray(FIELD).add(TRANSIENT).close();
      }
    } else if ((request.isRetryable() || transaction != null)
        && TransientError.RETRYABLE_WRITE.has(code)) {
      reply.openArray(FIELD).add(RETRYABLE);
      if (!wrote && transaction == null) {
        reply.add(NOTHING_WRITTEN);
      }
      reply.close();
    } else if (transaction != null && TransientError.TRANSACTION.has(code)) {
      reply.openArray(FIELD).add(TRANSIENT).close();
    }
  }
}
