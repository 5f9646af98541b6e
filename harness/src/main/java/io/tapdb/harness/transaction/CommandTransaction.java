// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.transaction;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.Document;

/**
 * A transaction as plain commands, so that a test decides what is sent, when, how often and to
 * which member.
 */
public final class CommandTransaction {
  private static final String TRANSIENT = "TransientTransactionError";
  private static final String DATABASE = "test";
  private static final int CONCERN_TIMEOUT_MILLIS = 10_000;
  private static final long PAUSE_NANOS = 50_000_000;

  private final TapClient client;
  private final BsonDocument session;
  private final long number;
  private Document readConcern;
  private boolean begun;

  CommandTransaction(TapClient client, BsonDocument session, long number) {
    this.client = client;
    this.session = session;
    this.number = number;
  }

  /** Sets the read concern of the first command. */
  public CommandTransaction reading(String level) {
    readConcern = new Document("level", level);
    return this;
  }

  /** This transaction, with its next commands sent by another client. */
  public CommandTransaction through(TapClient other) {
    CommandTransaction same = new CommandTransaction(other, session, number);
    same.begun = begun;
    return same;
  }

  /**
   * Runs a command in the transaction.
   *
   * @throws TapCommandException if it has failed, also for an error of a single write
   */
  public Document run(Document command) {
    Document complete = inside(command);
    if (!begun) {
      complete.append("startTransaction", true);
      if (readConcern != null) {
        complete.append("readConcern", readConcern);
      }
      begun = true;
    }
    Document reply = send(DATABASE, complete);
    if (reply.containsKey("writeErrors")) {
      throw failure(reply.getList("writeErrors", Document.class).getFirst(), reply);
    }
    return reply;
  }

  private Document inside(Document command) {
    return new Document(command)
        .append("lsid", session)
        .append("txnNumber", new BsonInt64(number))
        .append("autocommit", false);
  }

  private Document send(String database, Document command) {
    return client.database(database).runCommand(command);
  }

  private static TapCommandException failure(Document error, Document reply) {
    return new TapCommandException(error.toBsonDocument(), reply.toBsonDocument());
  }

  /** Inserts documents. */
  public void insert(String collection, Document... documents) {
    var unused = run(new Document("insert", collection).append("documents", List.of(documents)));
  }

  /** Updates one document; returns whether there was one. */
  public boolean update(String collection, Document filter, Document change) {
    return update(collection, new Document("q", filter).append("u", change));
  }

  /** Updates one document, or inserts it. */
  public void upsert(String collection, Document filter, Document change) {
    boolean unused =
        update(collection, new Document("q", filter).append("u", change).append("upsert", true));
  }

  private boolean update(String collection, Document statement) {
    return run(new Document("update", collection).append("updates", List.of(statement)))
            .getInteger("n")
        == 1;
  }

  /** The documents that match, up to the size of a first batch. */
  public List<Document> find(String collection, Document filter) {
    return run(new Document("find", collection).append("filter", filter))
        .get("cursor", Document.class)
        .getList("firstBatch", Document.class);
  }

  /**
   * Sends the commit once, at {@code w: majority}.
   *
   * @throws TapCommandException if it has failed, also if no majority has acknowledged it
   */
  public void commit() {
    commit(new Document("w", "majority").append("wtimeout", CONCERN_TIMEOUT_MILLIS));
  }

  /** Commits with this write concern. */
  public void commit(Document writeConcern) {
    Document reply = end(new Document("commitTransaction", 1).append("writeConcern", writeConcern));
    if (reply.containsKey("writeConcernError")) {
      throw failure(reply.get("writeConcernError", Document.class), reply);
    }
  }

  /** Sends the abort once. */
  public void abort() {
    var unused = end(new Document("abortTransaction", 1));
  }

  private Document end(Document command) {
    return send("admin", inside(command));
  }

  /**
   * Sends the commit until its outcome is known.
   *
   * @return whether the transaction is committed; else it never will be
   * @throws TapException if the outcome is still unknown after this time
   */
  public boolean commitSurely(Duration timeout) {
    long end = System.nanoTime() + timeout.toNanos();
    while (true) {
      try {
        commit();
        return true;
      } catch (TapException failed) {
        if (isTransient(failed)) {
          return false;
        }
        if (System.nanoTime() > end) {
          throw failed;
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  /** Whether the transaction has had no effect and may be run again. */
  public static boolean isTransient(TapException failed) {
    return failed.hasErrorLabel(TRANSIENT);
  }
}
