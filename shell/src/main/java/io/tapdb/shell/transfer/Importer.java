// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import io.tapdb.driver.TapBulk;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapOptions;
import io.tapdb.driver.TapWriteConcernException;
import io.tapdb.driver.TapWriteException;
import io.tapdb.driver.TapWriteResult;
import io.tapdb.shell.transfer.DocumentSource.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.bson.BsonDocument;
import org.bson.BsonObjectId;
import org.bson.BsonValue;

/**
 * Imports documents in batches; while one is being sent, the next one is read.
 *
 * <p>Batches never overtake each other, so the collection keeps the order of the file.
 */
final class Importer {
  private static final int BATCH_DOCUMENTS = 1000;
  private static final int BATCH_BYTES = 4 << 20;
  private static final int SECONDS_TO_END = 10;
  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);
  private static final TapOptions UPSERT = new TapOptions().upsert(true);

  /** The codes BadValue, FailedToParse, Overflow, InvalidBSON and BSONObjectTooLarge. */
  private static final Set<Integer> OF_ONE_DOCUMENT = Set.of(2, 9, 15, 22, 10334);

  /** What to do with a document whose {@code _id} exists already. */
  enum Mode {
    /** Reject it. */
    INSERT,
    /** Replace the old document. */
    UPSERT
  }

  private final TapCollection<BsonDocument> target;
  private final Mode mode;
  private final boolean stopOnError;
  private final Rejections rejections;
  private final Semaphore free = new Semaphore(1);
  private final AtomicLong imported = new AtomicLong();
  private final AtomicLong inFlight = new AtomicLong();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private volatile boolean ended;
  private volatile boolean complete;
  private boolean hasRead;

  Importer(
      TapCollection<BsonDocument> target, Mode mode, boolean stopOnError, Rejections rejections) {
    this.target = target;
    this.mode = mode;
    this.stopOnError = stopOnError;
    this.rejections = rejections;
  }

  /**
   * Imports all documents.
   *
   * <p>When this returns or throws, nothing is being sent any more; see {@link #imported}.
   *
   * @param progress called with the number of imported documents from time to time
   * @return number of imported documents
   * @throws TapException if the server cannot continue
   */
  long run(DocumentSource source, LongConsumer progress) throws IOException, InterruptedException {
    try {
      sendAll(source, progress);
    } finally {
      awaitAll();
    }
    progress.accept(imported.get());
    Throwable failed = failure.get();
    if (failed != null) {
      throw failed instanceof TapException known ? known : new CompletionException(failed);
    }
    return imported.get();
  }

  /** Number of documents imported so far. */
  long imported() {
    return imported.get();
  }

  /** Whether the file had at least one document, which the server may have rejected. */
  boolean hasRead() {
    return hasRead;
  }

  /** Number of documents that were sent but not acknowledged; they may have been imported. */
  long unacknowledged() {
    return inFlight.get();
  }

  /** Whether {@link #end} came before the end of the file. */
  boolean isCutShort() {
    return ended && !complete;
  }

  /** Stops sending, and waits briefly for the outstanding reply. */
  void end() throws InterruptedException {
    ended = true;
    if (free.tryAcquire(SECONDS_TO_END, TimeUnit.SECONDS)) {
      free.release();
    }
  }

  private void sendAll(DocumentSource source, LongConsumer progress)
      throws IOException, InterruptedException {
    Batch batch = new Batch();
    try {
      while (goesOn()) {
        Entry entry = source.next();
        if (entry == null) {
          complete = true;
          break;
        }
        if (entry.document() == null) {
          if (stopOnError) {
            send(batch);
            batch = new Batch();
            awaitAll();
          }
          if (goesOn()) {
            rejections.add(entry.line(), entry.problem());
          }
          continue;
        }
        hasRead = true;
        batch.add(entry);
        if (batch.isFull()) {
          send(batch);
          batch = new Batch();
          progress.accept(imported.get());
        }
      }
    } finally {
      // the documents before the point where the file breaks off are good
      send(batch);
    }
  }

  private boolean goesOn() {
    return !ended && failure.get() == null && !(stopOnError && rejections.count() > 0);
  }

  private void awaitAll() throws InterruptedException {
    free.acquire();
    free.release();
  }

  private void send(Batch batch) throws InterruptedException {
    if (batch.entries.isEmpty()) {
      return;
    }
    free.acquire();
    if (!goesOn()) {
      free.release();
      return;
    }
    var unused =
        DONE.thenCompose(nothing -> store(batch.entries))
            .whenComplete(
                (nothing, failed) -> {
                  if (failed != null) {
                    failure.compareAndSet(null, causeOf(failed));
                  }
                  free.release();
                });
  }

  /**
   * Stores documents. If one of them makes the whole command fail, the others are stored without
   * it.
   */
  private CompletableFuture<Void> store(List<Entry> entries) {
    TapBulk<BsonDocument> bulk = target.bulk().options(new TapOptions().ordered(stopOnError));
    List<Entry> sent = new ArrayList<>(entries.size());
    for (Entry entry : entries) {
      try {
        add(bulk, entry.document());
        sent.add(entry);
      } catch (RuntimeException unwritable) {
        rejections.add(entry.line(), String.valueOf(unwritable.getMessage()));
        if (stopOnError) {
          break;
        }
      }
    }
    if (sent.isEmpty()) {
      return DONE;
    }
    inFlight.addAndGet(sent.size());
    // not on the thread that receives replies, because this may send further commands
    return bulk.runAsync()
        .handleAsync((result, failed) -> new Outcome(result, causeOf(failed)))
        .thenCompose(outcome -> account(sent, outcome.result(), outcome.failed()));
  }

  private void add(TapBulk<BsonDocument> bulk, BsonDocument document) {
    if (mode == Mode.INSERT) {
      bulk.insertOne(document);
      return;
    }
    BsonValue id = document.get("_id");
    bulk.replaceOne(
        new BsonDocument("_id", id == null ? new BsonObjectId() : id), document, UPSERT);
  }

  private static Throwable causeOf(Throwable failed) {
    return failed instanceof CompletionException ? failed.getCause() : failed;
  }

  private CompletableFuture<Void> account(
      List<Entry> sent, TapWriteResult result, Throwable failed) {
    boolean answered =
        failed instanceof TapCommandException && !(failed instanceof TapWriteConcernException);
    if (failed == null || answered) {
      inFlight.addAndGet(-sent.size());
    }
    if (failed == null) {
      count(result);
    } else if (failed instanceof TapWriteException some) {
      count(some.result());
      for (TapWriteException.WriteError error : some.writeErrors()) {
        rejections.add(sent.get(error.index()).line(), error.message());
      }
    } else if (failed instanceof TapCommandException refused
        && OF_ONE_DOCUMENT.contains(refused.code())) {
      return storeWithout(sent, refused);
    } else {
      failure.compareAndSet(null, failed);
    }
    return DONE;
  }

  /** Finds the document that makes the command fail by bisection, and stores the others. */
  private CompletableFuture<Void> storeWithout(List<Entry> sent, TapCommandException refused) {
    if (sent.size() == 1) {
      rejections.add(sent.getFirst().line(), refused.errmsg());
      return DONE;
    }
    int half = sent.size() / 2;
    return refusesAnything(refused)
        .thenAccept(anything -> failure.compareAndSet(null, anything ? refused : null))
        .thenCompose(nothing -> goesOn() ? store(sent.subList(0, half)) : DONE)
        .thenCompose(nothing -> goesOn() ? store(sent.subList(half, sent.size())) : DONE);
  }

  /**
   * Whether a command without documents fails in the same way, so that the documents are not the
   * reason.
   */
  private CompletableFuture<Boolean> refusesAnything(TapCommandException refused) {
    BsonDocument nobody = new BsonDocument("_id", new BsonObjectId());
    return target
        .bulk()
        .replaceOne(nobody, new BsonDocument())
        .runAsync()
        .handleAsync(
            (result, failed) ->
                causeOf(failed) instanceof TapCommandException again
                    && again.code() == refused.code()
                    && again.errmsg().equals(refused.errmsg()));
  }

  private void count(TapWriteResult result) {
    imported.addAndGet(
        result.insertedCount() + result.matchedCount() + result.upsertedIds().size());
  }

  /** The outcome of a command: either a result or a failure. */
  private record Outcome(TapWriteResult result, Throwable failed) {}

  private static final class Batch {
    private final List<Entry> entries = new ArrayList<>();
    private long bytes;

    void add(Entry entry) {
      entries.add(entry);
      bytes += entry.bytes();
    }

    boolean isFull() {
      return entries.size() >= BATCH_DOCUMENTS || bytes >= BATCH_BYTES;
    }
  }
}
