// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.metrics;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Dispatcher;
import io.tapdb.replica.port.ReplySink;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs {@code serverStatus} on the node in this process, as a client would. */
final class StatusSource {
  private static final long TIMEOUT_SECONDS = 5;

  private final Dispatcher dispatcher;
  private final Connection connection = new Connection(Connection.UNNUMBERED, "metrics");

  StatusSource(Dispatcher dispatcher) {
    this.dispatcher = dispatcher;
    connection.identity(Identity.MEMBER);
  }

  /** The whole reply of {@code serverStatus}; empty if it does not arrive in time. */
  Doc ask() {
    Doc command =
        new DocWriter(64)
            .put("serverStatus", 1)
            .put("all", true)
            .put("mirroredReads", 1)
            .put("oplog", 1)
            .build();
    return run(dispatcher, connection, "admin", command);
  }

  /** Runs a command and waits for its reply; empty if that does not arrive in time. */
  static Doc run(Dispatcher dispatcher, Connection connection, String database, Doc command) {
    CompletableFuture<Doc> answer = new CompletableFuture<>();
    dispatcher.dispatch(
        connection,
        database,
        command.toByteArray(),
        new ReplySink() {
          @Override
          public void reply(Doc reply) {
            answer.complete(reply);
          }

          @Override
          public void closeConnection() {
            answer.complete(Doc.EMPTY);
          }
        });
    try {
      return answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return Doc.EMPTY;
    } catch (ExecutionException | TimeoutException silent) {
      return Doc.EMPTY;
    }
  }
}
