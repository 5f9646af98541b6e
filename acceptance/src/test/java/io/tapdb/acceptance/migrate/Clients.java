// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoException;
import com.mongodb.WriteConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.tapdb.testkit.Delays;
import io.tapdb.testkit.Eventually;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjIntConsumer;
import java.util.random.RandomGenerator;
import org.bson.Document;

/**
 * An application that writes until it is closed: the clients of {@code clients.txt}, transfers in
 * transactions, and unique values that change hands. It goes on after errors, since servers are
 * killed and blocked under it.
 */
final class Clients implements AutoCloseable {
  /** Shared, so that names with a round's number stay new on the way back. */
  private static final AtomicInteger ROUNDS = new AtomicInteger();

  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final int ACCOUNTS = 50;
  private static final int SEATS = 3000;

  private final MongoClient client;
  private final MongoDatabase shop;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<String> names = new ArrayList<>();

  /** The steps that have not succeeded since they were last awaited, with the reason. */
  private final Map<String, String> awaited = new ConcurrentHashMap<>();

  private volatile long hurriedAt = System.nanoTime();
  private volatile boolean isClosed;

  private record Step(String name, ObjIntConsumer<RandomGenerator> inRound) {}

  /** Starts clients that use only these traits of the deployment. */
  Clients(Deployment deployment, Set<String> traits, RandomGenerator seeds) throws IOException {
    client = MongoClients.create(deployment.uri("app:secret", "admin"));
    shop = client.getDatabase("shop");
    for (Script script : Script.paragraphs("clients.txt", traits)) {
      start(script.commands().stream().map(this::stepOf).toList(), seeds.nextLong());
    }
    start(
        List.of(
            new Step("transfer", (random, round) -> transfer(random)),
            new Step("swap", (random, round) -> swapTickets(random, -round)),
            new Step("redirect", (random, round) -> redirectParcel(random))),
        seeds.nextLong());
  }

  private Step stepOf(String command) {
    return new Step(
        command, (random, round) -> Script.run(client, Script.expand(command, round, random)));
  }

  private void start(List<Step> steps, long seed) {
    steps.forEach(step -> names.add(step.name));
    threads.execute(() -> repeat(steps, Seeds.random(seed)));
  }

  private void repeat(List<Step> steps, RandomGenerator random) {
    while (!isClosed) {
      int round = ROUNDS.incrementAndGet();
      for (int i = 0; i < steps.size() && !isClosed; i++) {
        Step step = steps.get(i);
        try {
          step.inRound.accept(random, round);
          awaited.remove(step.name);
        } catch (MongoException failed) {
          awaited.replace(step.name, failed.toString());
        }
        pause(random.nextDouble());
      }
    }
  }

  /** Pauses grow until {@link #hurry}, or a slow machine would get ever more to do. */
  private void pause(double share) {
    long begun = System.nanoTime();
    while (!isClosed
        && System.nanoTime() - begun < share * (PAUSE.toNanos() + (begun - hurriedAt) / 10.0)) {
      Delays.inject(PAUSE.dividedBy(5));
    }
  }

  /** Lets the clients write at their full pace again. */
  void hurry() {
    hurriedAt = System.nanoTime();
  }

  /** Keeps what {@link Auditor} checks; some transfers are given up. */
  private void transfer(RandomGenerator random) {
    int amount = random.nextInt(1, 100);
    try (ClientSession session = client.startSession()) {
      session.startTransaction();
      for (int change : List.of(-amount, amount)) {
        shop.getCollection("accounts")
            .updateOne(
                session,
                Filters.eq(random.nextInt(ACCOUNTS)),
                Updates.combine(Updates.inc("balance", change), Updates.inc("bookings", 1)));
      }
      client
          .getDatabase("audit")
          .getCollection("transfers")
          .insertOne(session, new Document("amount", amount));
      if (random.nextInt(10) > 0) {
        session.commitTransaction();
      }
    }
  }

  /** With {@code w: 1}, so that a failover can roll these writes back. */
  private void swapTickets(RandomGenerator random, int spare) {
    MongoCollection<Document> seats = shop.getCollection("seats").withWriteConcern(WriteConcern.W1);
    int front = random.nextInt(SEATS / 2);
    Object ticket = spare;
    for (int seat : List.of(front, SEATS - 1 - front, front)) {
      ticket =
          seats.findOneAndUpdate(Filters.eq(seat), Updates.set("ticket", ticket)).get("ticket");
    }
  }

  /** In a sharded cluster, this changes the shard key. */
  private void redirectParcel(RandomGenerator random) {
    shop.getCollection("parcels")
        .updateOne(
            Filters.eq("region", random.nextInt(10)), Updates.set("region", random.nextInt(10)));
  }

  /** Waits until each kind of write has succeeded once more. */
  void awaitEveryWrite() {
    names.forEach(name -> awaited.put(name, "not tried"));
    Eventually.passes(
        () -> {
          hurry();
          assertThat(awaited).isEmpty();
        });
  }

  /** Returns when the last write has its answer. */
  void stop() {
    isClosed = true;
    threads.close();
  }

  @Override
  public void close() {
    stop();
    client.close();
  }
}
