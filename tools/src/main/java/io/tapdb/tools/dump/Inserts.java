// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.dump;

import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.Endpoint;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Writes documents in batches while the next are read: those of one collection in their order, and
 * several collections at a time. In a set the batches are retryable writes, so that a failover
 * neither loses nor doubles any.
 */
final class Inserts implements AutoCloseable {
  static final int BATCH_BYTES = 1 << 20;
  static final int BATCH_DOCUMENTS = 1000;
  private static final int WAITING_BYTES = 48 << 20;

  /** What a waiting document takes besides its bytes. */
  private static final int OVERHEAD_BYTES = 64;

  private static final int UUID_SUBTYPE = 4;

  private final Endpoint target;
  private final boolean isSet;
  private final ExecutorService threads = Parallel.threads();
  private final Semaphore room = new Semaphore(WAITING_BYTES, true);
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private final Map<Thread, Value> sessions = new ConcurrentHashMap<>();
  private final AtomicLong numbers = new AtomicLong();

  /** Learns the outcome of a collection's batches, on any thread. */
  interface Outcome {
    void refused(Doc document, TapdbException why);

    default void written(long documents, long bytes) {}

    default void ended() {}
  }

  /** The target must be thread-safe. */
  Inserts(Endpoint target) {
    this.target = target;
    this.isSet = target.admin("hello").has("setName");
  }

  /** Takes the documents for a collection. */
  Dump.Sink into(Namespace collection, Outcome outcome) {
    return new Batches(collection, outcome);
  }

  /** Throws the failure of a batch as a whole, if there has been one. */
  void check() {
    Parallel.rethrow(failure.get());
  }

  /** Waits until all batches are written. */
  void await() {
    drain();
    check();
  }

  private void drain() {
    room.acquireUninterruptibly(WAITING_BYTES);
    room.release(WAITING_BYTES);
  }

  private Value session() {
    return sessions.computeIfAbsent(
        Thread.currentThread(),
        any -> {
          UUID id = UUID.randomUUID();
          ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES);
          return Value.binary(
              UUID_SUBTYPE,
              bytes
                  .putLong(id.getMostSignificantBits())
                  .putLong(id.getLeastSignificantBits())
                  .array());
        });
  }

  private final class Batches implements Dump.Sink {
    private final Namespace collection;
    private final Outcome outcome;
    private final List<Doc> batch = new ArrayList<>();
    private int bytes;
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    Batches(Namespace collection, Outcome outcome) {
      this.collection = collection;
      this.outcome = outcome;
    }

    @Override
    public void accept(Doc document) {
      if (bytes + document.length() > BATCH_BYTES) {
        flush();
      }
      batch.add(document);
      bytes += document.length();
      if (bytes >= BATCH_BYTES || batch.size() == BATCH_DOCUMENTS) {
        flush();
      }
    }

    @Override
    public void end() {
      flush();
      enqueue(OVERHEAD_BYTES, outcome::ended);
    }

    private void flush() {
      if (!batch.isEmpty()) {
        List<Doc> documents = List.copyOf(batch);
        int size = bytes;
        batch.clear();
        bytes = 0;
        enqueue(size + documents.size() * OVERHEAD_BYTES, () -> send(documents, size));
      }
    }

    private void enqueue(int weight, Runnable step) {
      check();
      room.acquireUninterruptibly(weight);
      last =
          last.thenRunAsync(
              () -> {
                Parallel.attempt(step, Runnable::run, failure);
                room.release(weight);
              },
              threads);
    }

    private void send(List<Doc> documents, int size) {
      DocWriter command = new DocWriter(size + (documents.size() + 8) * OVERHEAD_BYTES);

      command.put("insert", collection.collection()).putDocs("documents", documents);

      command
          .put("ordered", false)
          .put("bypassDocumentValidation", true)
          .put("bypassEmptyTsReplacement", true);
      if (isSet) {
        command
            .open("lsid")
            .put("id", session())
            .close()
            .put("txnNumber", numbers.incrementAndGet());
      }
      Doc reply = target.run(collection.database(), Destination.durable(command));
      List<Doc> errors = Endpoint.documents(reply.get("writeErrors"));
      errors.forEach(
          each -> outcome.refused(documents.get(each.get("index").int32()), Endpoint.error(each)));
      outcome.written(documents.size() - errors.size(), size);
    }
  }

  @Override
  public void close() {
    drain();
    threads.close();
  }
}
