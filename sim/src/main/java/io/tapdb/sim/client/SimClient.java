// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.client;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Peers;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.ProcessRun;
import java.util.function.Consumer;

/**
 * A client with one command in progress at a time: it asks members for the primary, sends its
 * writes there, and looks for the primary again after every failure.
 */
public final class SimClient {
  private static final long HELLO_MILLIS = 1000;
  private static final long COMMAND_MILLIS = 12_000;
  private static final long LONGEST_THOUGHT_MILLIS = 150;
  private static final long BETWEEN_HELLOS_MILLIS = 120;
  private static final int NOBODY = -1;
  private static final int RETRIED_PERCENT = 15;
  private static final int CAUSAL_PERCENT = 15;
  private static final int TRANSACTION_PERCENT = 6;

  private final ClientWorld world;
  private final ProcessRun run;
  private final Requests requests;
  private final RetriedWrites retried;
  private final CausalSession session;
  private final TransactionSession transactions;
  private int primary = NOBODY;
  private int lastPrimary = NOBODY;
  private int formerPrimary = NOBODY;
  private boolean resting;
  private boolean waiting;

  /** A client at that place, which is its number in the network. */
  public SimClient(ClientWorld world, int place) {
    this.world = world;
    this.run = new ProcessRun(place, 1);
    this.requests = new Requests(this, world);
    this.retried = new RetriedWrites(this, world, place);
    this.session = new CausalSession(this, world, world.clientAt(place));
    this.transactions = new TransactionSession(this, world);
  }

  /** Sends commands until {@link #rest}. */
  public void begin() {
    resting = false;
    thinkFor(world.random().nextLong(LONGEST_THOUGHT_MILLIS));
  }

  /**
   * Whether no reply is outstanding and the outcome of every retryable write and transaction is
   * known.
   */
  public boolean isIdle() {
    return !waiting && !hasOpen();
  }

  private boolean hasOpen() {
    return retried.isOpen() || transactions.isOpen();
  }

  /** Sends nothing new. */
  public void rest() {
    resting = true;
  }

  public ProcessRun run() {
    return run;
  }

  private void think() {
    thinkFor(
        transactions.isOpen()
            ? transactions.thoughtMillis()
            : world.random().nextLong(LONGEST_THOUGHT_MILLIS));
  }

  private void thinkFor(long millis) {
    waiting = false;
    world.timeline().afterMillis(millis, run, this::act);
  }

  private void act() {
    if (resting && !hasOpen()) {
      return;
    }
    waiting = true;
    if (primary == NOBODY) {
      askForPrimary();
    } else {
      world.coverage().count(Coverage.Event.OPERATION);
      next();
    }
  }

  private void next() {
    if (retried.isOpen()) {
      retried.send();
      return;
    }
    if (transactions.isOpen()) {
      transactions.next();
      return;
    }
    int choice = world.random().nextInt(100);
    if (choice < RETRIED_PERCENT) {
      retried.begin();
    } else if (choice < RETRIED_PERCENT + CAUSAL_PERCENT) {
      session.next();
    } else if (choice < RETRIED_PERCENT + CAUSAL_PERCENT + TRANSACTION_PERCENT) {
      transactions.begin();
    } else {
      requests.next();
    }
  }

  /** Where writes go. */
  int primary() {
    return primary;
  }

  /** The primary before the last one, which may not know that it was replaced; or any member. */
  int formerPrimary() {
    return formerPrimary == NOBODY ? anybody() : formerPrimary;
  }

  /** Any member that may exist. */
  int anybody() {
    return world.hosts().get(world.random().nextInt(world.hosts().size())).place();
  }

  private void askForPrimary() {
    int asked = anybody();
    Peers.ReplyListener listener =
        Peers.ReplyListener.of(
            reply -> received(asked, reply), reason -> thinkFor(BETWEEN_HELLOS_MILLIS));
    world
        .network()
        .request(
            run,
            asked,
            new SimNetwork.Request("admin", new DocWriter().put("hello", 1).build(), HELLO_MILLIS),
            listener);
  }

  private void received(int asked, Doc reply) {
    if (reply.get("isWritablePrimary").isMissing()) {
      thinkFor(BETWEEN_HELLOS_MILLIS);
      return;
    }
    if (reply.get("isWritablePrimary").bool()) {
      primary = asked;
    } else if (reply.has("primary") && world.random().nextBoolean()) {
      primary =
          HostPort.parse(reply.get("primary").string()).map(world.network()::place).orElse(-1);
    }
    if (primary != NOBODY && primary != lastPrimary) {
      formerPrimary = lastPrimary;
      lastPrimary = primary;
    }
    thinkFor(primary == NOBODY ? BETWEEN_HELLOS_MILLIS : 1);
  }

  /** Sends a command; the next one follows its reply. */
  void send(int to, Doc command, Consumer<Doc> onReply, Runnable onFailure) {
    send(to, "test", command, onReply, onFailure);
  }

  /** Sends a command for that database; the next one follows its reply. */
  void send(int to, String database, Doc command, Consumer<Doc> onReply, Runnable onFailure) {
    Peers.ReplyListener listener =
        Peers.ReplyListener.of(
            reply -> {
              if (to == primary && Replies.isRefusedForNow(reply)) {
                primary = NOBODY;
              }
              onReply.accept(reply);
              think();
            },
            reason -> {
              primary = NOBODY;
              onFailure.run();
              think();
            });
    world
        .network()
        .request(run, to, new SimNetwork.Request(database, command, COMMAND_MILLIS), listener);
  }
}
