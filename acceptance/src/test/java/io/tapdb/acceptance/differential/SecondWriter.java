// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.bson.BsonDocument;

/** Another client, which writes to another database as fast as it can while a command runs. */
final class SecondWriter implements AutoCloseable {
  private static final String WRITE =
      "{update: 'c', updates: [{q: {_id: 1}, u: {$inc: {n: 1}}, upsert: true}],"
          + " writeConcern: {w: 1, j: false}, $db: 'other'}";

  private final Client client;
  private final ExecutorService thread = Executors.newSingleThreadExecutor();

  SecondWriter(int port) throws IOException {
    client = new Client(port);
  }

  /** Writes once, and returns the time of that write. */
  long write() {
    return client.require(WRITE).getTimestamp("operationTime").getValue();
  }

  /** Waits until everything that has been written is committed, and so shows in the oplog. */
  void awaitCommit() {
    client.require(WRITE.replace("w: 1, j: false", "w: 'majority'"));
  }

  /** Runs a command; the writes have ended when this returns. */
  BsonDocument during(Supplier<BsonDocument> command) {
    AtomicBoolean goesOn = new AtomicBoolean(true);
    CompletableFuture<Void> writes =
        CompletableFuture.runAsync(
            () -> {
              while (goesOn.get()) {
                client.require(WRITE);
              }
            },
            thread);
    try {
      return command.get();
    } finally {
      goesOn.set(false);
      writes.join();
    }
  }

  @Override
  public void close() {
    thread.close();
    client.close();
  }
}
