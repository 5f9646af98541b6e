// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.client;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.sim.invariant.DocumentHistory;
import io.tapdb.sim.invariant.DocumentHistory.Seen;
import io.tapdb.sim.invariant.LoggedEntry;
import io.tapdb.sim.report.Coverage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The session for a client's transactions: each reads and writes a few documents that others write
 * too, and then aborts, or commits and repeats that until the outcome is known.
 */
final class TransactionSession {
  private static final String[] LEVELS = {"local", "majority", "snapshot"};
  private static final int MAX_DOCUMENTS = 5;
  private static final int READ_PERCENT = 35;
  private static final int DEFINITION_PERCENT = 8;
  private static final int ABORT_PERCENT = 15;
  private static final int REPEAT_PERCENT = 50;
  private static final int PAUSE_PERCENT = 8;
  private static final long SHORT_THOUGHT_MILLIS = 40;
  private static final long PAUSE_MILLIS = 12_000;

  /** How far a transaction is. */
  private enum Phase {
    /** There is none. */
    OVER,
    /** It reads and writes. */
    OPEN,
    /** Its outcome is not known. */
    COMMITTING,
    /** It is committed, and its commit is sent once more, to the former primary. */
    REPEATING,
    /** It will not commit, and the server is asked to end it. */
    ABORTING
  }

  private final SimClient client;
  private final ClientWorld world;
  private final SnapshotIsolation book;
  private final RandomGenerator random;
  private final Doc lsid;
  private final KnownTimes times = new KnownTimes();
  private Phase phase = Phase.OVER;
  private long number;
  private int[] documents;
  private int statements;
  private boolean started;
  private boolean sentAgain;
  private boolean causal;
  private SeenTransaction seen;
  private List<TransactionWrite> writes;

  TransactionSession(SimClient client, ClientWorld world) {
    this.client = client;
    this.world = world;
    this.book = world.snapshots();
    this.random = world.random();
    this.lsid = world.newSession();
  }

  /** Whether a transaction has not come to its end. */
  boolean isOpen() {
    return phase != Phase.OVER;
  }

  /** How long the client waits before it goes on with the transaction. */
  long thoughtMillis() {
    boolean pauses = phase == Phase.OPEN && random.nextInt(100) < PAUSE_PERCENT;
    return random.nextLong(pauses ? PAUSE_MILLIS : SHORT_THOUGHT_MILLIS);
  }

  void begin() {
    number++;
    int count = random.nextInt(2, MAX_DOCUMENTS + 1);
    documents = random.ints(0, StrictWrites.DOCUMENTS).distinct().limit(count).toArray();
    statements = random.nextInt(count, 2 * count + 1);
    started = false;
    sentAgain = false;
    causal = random.nextBoolean();
    seen = book.begin(LoggedEntry.transaction(lsid, number), causal ? times.operationTime() : 0);
    writes = new ArrayList<>();
    phase = Phase.OPEN;
    next();
  }

  /** Sends the next command of the open transaction. */
  void next() {
    switch (phase) {
      case OPEN -> goOn();
      case COMMITTING -> {
        world.coverage().count(Coverage.Event.COMMIT_SENT_AGAIN);
        sentAgain = true;
        sendCommit(client.primary(), this::answered);
      }
      case REPEATING -> {
        phase = Phase.OVER;
        sendCommit(client.formerPrimary(), this::answeredAgain);
      }
      case ABORTING -> sendAbort();
      case OVER -> throw new IllegalStateException("no transaction is open");
    }
  }

  private void goOn() {
    if (statements-- > 0) {
      statement();
    } else if (random.nextInt(100) < ABORT_PERCENT) {
      end();
      sendAbort();
    } else {
      commit();
    }
  }

  private void statement() {
    int document = documents[random.nextInt(documents.length)];
    int choice = random.nextInt(100);
    if (choice < READ_PERCENT) {
      read(document);
    } else if (choice < READ_PERCENT + DEFINITION_PERCENT) {
      insertElsewhere();
    } else {
      write(document);
    }
  }

  /** Reads one document, or all. */
  private void read(int document) {
    boolean all = random.nextInt(3) == 0;
    Doc filter = all ? Doc.EMPTY : new DocWriter().put("_id", document).build();
    DocWriter command = new DocWriter().put("find", StrictWrites.STRICT).put("filter", filter);
    send(
        command,
        reply -> {
          for (Seen each : StrictWrites.seenIn(reply)) {
            if (all || each.document().equals(StrictWrites.name(document))) {
              seen.read(each.document(), each.value());
            }
          }
        });
  }

  private void write(int document) {
    HistoryEvent event =
        new HistoryEvent(
            StrictWrites.kind(random),
            world.histories().nextValue(),
            seen.lastValue(StrictWrites.name(document)),
            world.timeline().now());
    book.sends(event.value());
    send(
        StrictWrites.command(event, document),
        reply -> {
          TransactionWrite write = new TransactionWrite(document, event, reply);
          write.note(seen);
          if (write.hasChanged()) {
            writes.add(write);
            book.holds(StrictWrites.name(document));
          }
        });
  }

  /** Inserts into a collection that others create, index and drop. */
  private void insertElsewhere() {
    long value = world.histories().nextValue();
    book.sends(value);
    DocWriter command =
        new DocWriter()
            .put("insert", Requests.OTHER)
            .openArray("documents")
            .addOpen()
            .put("_id", value)
            .put("v", value)
            .close()
            .close();
    send(
        command,
        reply -> seen.wrote(DocumentHistory.document("test." + Requests.OTHER, value), value));
  }

  private interface OnSuccess {
    void replied(Doc reply);
  }

  private void send(DocWriter command, OnSuccess onSuccess) {
    if (!started) {
      start(command);
    }
    client.send(
        client.primary(),
        "test",
        inTransaction(command),
        reply -> {
          times.learn(reply);
          if (Replies.isOk(reply) && !reply.has("writeErrors")) {
            onSuccess.replied(reply);
          } else {
            failed(reply);
          }
        },
        this::end);
  }

  private void start(DocWriter command) {
    started = true;
    DocWriter concern = new DocWriter().put("level", LEVELS[random.nextInt(LEVELS.length)]);
    if (causal) {
      times.require(concern);
    }
    command.put("startTransaction", true).put("readConcern", concern.build());
  }

  private Doc inTransaction(DocWriter command) {
    command.put("lsid", lsid).put("txnNumber", number).put("autocommit", false);
    return times.tell(command).build();
  }

  private void failed(Doc reply) {
    if (Replies.code(reply) == Replies.WRITE_CONFLICT) {
      world.coverage().count(Coverage.Event.CONFLICT);
    }
    boolean expected =
        Replies.isWithoutEffect(reply)
            || Replies.isTransient(reply)
            || Replies.isUnsupported(reply);
    if (!expected) {
      book.problem("a statement of " + seen + " was answered with " + reply);
    }
    end();
  }

  /** The transaction will not commit. Sometimes the server is not notified. */
  private void end() {
    book.ended(seen);
    phase = random.nextInt(3) == 0 ? Phase.OVER : Phase.ABORTING;
  }

  private void sendAbort() {
    phase = Phase.OVER;
    Doc command = inTransaction(new DocWriter().put("abortTransaction", 1));
    client.send(client.primary(), "admin", command, times::learn, () -> {});
  }

  private void commit() {
    phase = Phase.COMMITTING;
    book.commits(seen);
    writes.forEach(write -> write.begin(world));
    sendCommit(client.primary(), this::answered);
  }

  private void sendCommit(int to, Consumer<Doc> onReply) {
    DocWriter command =
        new DocWriter().put("commitTransaction", 1).put("writeConcern", world.safest());
    client.send(to, "admin", inTransaction(command), onReply, () -> {});
  }

  private void answered(Doc reply) {
    times.learn(reply);
    if (Replies.isDone(reply)) {
      committed();
    } else if (Replies.mayBeSentAgain(reply) || Replies.isOk(reply)) {
      return;
    } else if (Replies.isTransient(reply)) {
      lost();
    } else {
      book.problem("the commit of " + seen + " was answered with " + reply);
    }
  }

  /** A member may be unable to answer, but it must not say that there was no such transaction. */
  private void answeredAgain(Doc reply) {
    if (!Replies.isOk(reply) && !Replies.mayBeSentAgain(reply)) {
      book.problem(seen + " was committed, and then its commit was answered with " + reply);
    }
  }

  private void committed() {
    world.coverage().count(Coverage.Event.TRANSACTION);
    writes.forEach(write -> write.committed(world));
    book.committed(seen);
    // other members know nothing of a transaction that has only read
    boolean repeats = seen.isLogged() && random.nextInt(100) < REPEAT_PERCENT;
    phase = repeats ? Phase.REPEATING : Phase.OVER;
  }

  private void lost() {
    if (sentAgain) {
      world.coverage().count(Coverage.Event.COMMIT_LOST_AT_STEP_DOWN);
    }
    writes.forEach(TransactionWrite::lost);
    book.ended(seen);
    phase = Phase.OVER;
  }
}
