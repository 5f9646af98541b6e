// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.harness.set.NodeCpu.Times;
import io.tapdb.testkit.Delays;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** A client that keeps making small writes and looking at the node, and goes on if refused. */
final class Bystander implements AutoCloseable {
  /** It waits for neither disk nor secondaries, whose time is not the node's CPU time. */
  private static final Doc WRITE =
      Json.parse(
          """
          {update: 'bystander', updates: [{q: {_id: 1}, u: {$inc: {n: 1}}, upsert: true}],
           writeConcern: {w: 1, j: false}, $db: 'aside'}""");

  private static final List<Doc> LOOKS =
      List.of(
          Json.parse("{currentOp: 1, $db: 'admin'}"),
          Json.parse("{serverStatus: 1, $db: 'admin'}"));

  private static final int WRITES_PER_LOOK = 10;
  private static final Duration PACE = Duration.ofMillis(20);

  private final WireLine line;
  private final Supplier<Times> cpu;
  private final AtomicLong writes = new AtomicLong();
  private final Set<Times> waits = ConcurrentHashMap.newKeySet();
  private final AtomicReference<String> refusal = new AtomicReference<>();
  private volatile String trouble;

  /**
   * @param cpu measures how long writes wait
   */
  Bystander(int port, Supplier<Times> cpu) throws IOException {
    this.cpu = cpu;
    line = new WireLine(port);
    Thread.ofPlatform().daemon().name("bystander").start(this::work);
  }

  private void work() {
    try {
      while (trouble == null) {
        Times before = cpu.get();
        while (!run(WRITE)) {
          Delays.inject(PACE);
        }
        waits.add(cpu.get().since(before));
        long count = writes.incrementAndGet();
        if (count % WRITES_PER_LOOK == 0) {
          run(LOOKS.get((int) (count / WRITES_PER_LOOK % LOOKS.size())));
        }
        Delays.inject(PACE);
      }
    } catch (IOException | RuntimeException ended) {
      trouble = ended.toString();
    }
  }

  /** Returns false if the node had no room. */
  private boolean run(Doc command) throws IOException {
    Answer answer = Answer.of(line.run(command));
    if (answer.isLackOfRoom()) {
      refusal.compareAndSet(null, answer + " to " + command.firstName());
    } else if (answer.code() != 0) {
      trouble = answer + " to " + command.firstName();
    }
    return !answer.isLackOfRoom();
  }

  /** The first refusal since the last call. */
  Optional<String> takeRefusal() {
    return Optional.ofNullable(refusal.getAndSet(null));
  }

  /** Waits until that many further writes are answered; throws if any request has failed. */
  void awaitWrites(int more) {
    long enough = writes.get() + more;
    Eventually.until("the bystander's writes", () -> trouble != null || writes.get() >= enough);
    if (trouble != null) {
      throw new AssertionError("the bystander has got " + trouble);
    }
  }

  /** The CPU times that the node has used during single writes, each once. */
  List<Times> waits() {
    return List.copyOf(waits);
  }

  void forgetWaits() {
    waits.clear();
  }

  @Override
  public void close() {
    line.close();
  }
}
