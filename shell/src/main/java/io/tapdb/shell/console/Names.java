// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.console;

import io.tapdb.driver.TapClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.bson.Document;

/** The names of databases and collections for completion, if the server answers quickly. */
class Names {
  private static final int TIMEOUT_MILLIS = 500;

  private final Supplier<TapClient> client;

  Names(Supplier<TapClient> client) {
    this.client = client;
  }

  List<String> collections(String database) {
    return now(client.get().database(database).async().listCollectionNames());
  }

  List<String> databases() {
    return now(
        client
            .get()
            .database("admin")
            .async()
            .runCommand(new Document("listDatabases", 1).append("nameOnly", true))
            .thenApply(
                reply ->
                    reply.getList("databases", Document.class).stream()
                        .map(one -> one.getString("name"))
                        .toList()));
  }

  private static List<String> now(CompletableFuture<List<String>> names) {
    try {
      return names.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException unknown) {
      names.cancel(true);
      return List.of();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }
}
