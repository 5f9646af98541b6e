// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.http;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Dispatcher;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.replica.port.RunningOperation;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs commands on the node in this process, with all the checks of any client's. */
public record LocalCommands(Dispatcher dispatcher) {
  /** Shorter than Prometheus waits. */
  private static final long TIMEOUT_SECONDS = 8;

  /** Waits for the reply, which is an error if the node takes too long. */
  public Doc run(Connection client, String database, Doc command) {
    CompletableFuture<Doc> answer = new CompletableFuture<>();
    RunningOperation operation =
        dispatcher.dispatch(
            client,
            database,
            command.toByteArray(),
            new ReplySink() {
              @Override
              public void reply(Doc reply) {
                answer.complete(reply);
              }

              @Override
              public void closeConnection() {
                answer.complete(error(ErrorCode.INTERRUPTED, "a fail point has ended the request"));
              }
            });
    try {
      return answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      return error(ErrorCode.INTERRUPTED_AT_SHUTDOWN, "the node is shutting down");
    } catch (ExecutionException | TimeoutException silent) {
      operation.stop(ErrorCode.EXCEEDED_TIME_LIMIT);
      return error(
          ErrorCode.EXCEEDED_TIME_LIMIT, "the node has not answered for " + TIMEOUT_SECONDS + " s");
    }
  }

  /** The reply of a command that has failed. */
  public static Doc error(ErrorCode code, String message) {
    return new DocWriter()
        .put("ok", 0)
        .put("errmsg", message)
        .put("code", code.code())
        .put("codeName", code.codeName())
        .build();
  }

  public static boolean isOk(Doc reply) {
    return Numbers.toDouble(reply.get("ok")) == 1;
  }

  public static boolean hasCode(Doc reply, ErrorCode code) {
    return reply.get("code").sameBytes(Value.of(code.code()));
  }
}
