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
import io.tapdb.shell.load.Batches;
import io.tapdb.shell.load.Senders;
import io.tapdb.shell.transfer.DocumentSource.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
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
  private static final Duration TIME_TO_END = Duration.ofSeconds(10);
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
  private final Senders senders = new Senders(1);
  private final Senders.Lane lane = senders.lane();
  private final AtomicLong imported = new AtomicLong();
  private final AtomicLong inFlight = new AtomicLong();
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
    try (senders) {
      sendAll(source, progress);
    }
    progress.accept(imported.get());
    senders.check();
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
    senders.awaitAtMost(TIME_TO_END);
  }

  private void sendAll(DocumentSource source, LongConsumer progress)
      throws IOException, InterruptedException {
    Batches<Entry> batches =
        new Batches<>(
            BATCH_DOCUMENTS,
            BATCH_BYTES,
            (batch, bytes) -> {
              lane.add(1, () -> store(batch));
              progress.accept(imported.get());
            });
    try {
      while (goesOn()) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        Entry entry = source.next();
        if (entry == null) {
          complete = true;
          break;
        }
        if (entry.document() != null) {
          hasRead = true;
          batches.add(entry, entry.bytes());
          continue;
        }
        if (stopOnError) {
          batches.flush();
          senders.await();
        }
        if (goesOn()) {
          rejections.add(entry.line(), entry.problem());
        }
      }
    } finally {
      // the documents before the point where the file breaks off are good
      batches.flush();
    }
  }

  private boolean goesOn() {
    return !ended && !senders.hasFailed() && !(stopOnError && rejections.count() > 0);
  }

  /**
   * Stores documents. If one of them makes the whole command fail, the others are stored without
   * it.
   */
  private void store(List<Entry> entries) {
    if (!goesOn()) {
      return;
    }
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
    if (!sent.isEmpty()) {
      send(bulk, sent);
    }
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

  private void send(TapBulk<BsonDocument> bulk, List<Entry> sent) {
    inFlight.set(sent.size());
    try {
      TapWriteResult result = bulk.run();
      inFlight.set(0);
      count(result);
    } catch (TapCommandException refused) {
      if (!(refused instanceof TapWriteConcernException)) {
        inFlight.set(0);
      }
      if (refused instanceof TapWriteException some) {
        count(some.result());
        for (TapWriteException.WriteError error : some.writeErrors()) {
          rejections.add(sent.get(error.index()).line(), error.message());
        }
      } else if (OF_ONE_DOCUMENT.contains(refused.code())) {
        storeWithout(sent, refused);
      } else {
        throw refused;
      }
    }
  }

  /** Finds the document that makes the command fail by bisection, and stores the others. */
  private void storeWithout(List<Entry> sent, TapCommandException refused) {
    if (sent.size() == 1) {
      rejections.add(sent.getFirst().line(), refused.errmsg());
      return;
    }
    if (refusesAnything(refused)) {
      throw refused;
    }
    store(sent.subList(0, sent.size() / 2));
    store(sent.subList(sent.size() / 2, sent.size()));
  }

  /**
   * Whether a command without documents fails in the same way, so that the documents are not the
   * reason.
   */
  private boolean refusesAnything(TapCommandException refused) {
    BsonDocument nobody = new BsonDocument("_id", new BsonObjectId());
    try {
      var unused = target.bulk().replaceOne(nobody, new BsonDocument()).run();
      return false;
    } catch (TapCommandException again) {
      return again.code() == refused.code() && again.errmsg().equals(refused.errmsg());
    }
  }

  private void count(TapWriteResult result) {
    imported.addAndGet(
        result.insertedCount() + result.matchedCount() + result.upsertedIds().size());
  }
}
