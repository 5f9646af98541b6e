// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapWriteConcern;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.bson.Document;

/**
 * A client that inserts one document after another, by default with {@code w: majority}, and
 * continues after failures. It records what was acknowledged and when.
 */
public final class SteadyWriter implements AutoCloseable {
  private static final long PAUSE_NANOS = 1_000_000;

  /** An acknowledged write and its time. */
  public record Acknowledged(int id, long nanos) {}

  private final TapCollection<Document> collection;
  private final Thread thread;
  private final List<Acknowledged> acknowledged = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private volatile boolean closed;

  /** Starts writing with {@code w: majority}. */
  public SteadyWriter(TapClient client, String name) {
    this(client, name, TapWriteConcern.MAJORITY);
  }

  /** Starts writing. */
  public SteadyWriter(TapClient client, String name, TapWriteConcern concern) {
    this.collection = client.database("test").collection(name).withWriteConcern(concern);
    this.thread = Thread.ofPlatform().name("writer").start(this::run);
  }

  private void run() {
    for (int id = 0; !closed; id++) {
      try {
        collection.insertOne(new Document("_id", id));
        note(new Acknowledged(id, System.nanoTime()));
      } catch (TapException refused) {
        note(refused);
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  private synchronized void note(Acknowledged write) {
    acknowledged.add(write);
  }

  private synchronized void note(TapException refused) {
    failures.add(String.valueOf(refused.getMessage()));
  }

  public synchronized int count() {
    return acknowledged.size();
  }

  public synchronized List<Acknowledged> acknowledged() {
    return List.copyOf(acknowledged);
  }

  /**
   * The longest time without an acknowledgement since that moment, in seconds.
   *
   * @param from number of writes by then
   */
  public synchronized double longestGap(int from, long sinceNanos) {
    long longest = 0;
    for (int i = Math.max(1, from); i < acknowledged.size(); i++) {
      long before = Math.max(acknowledged.get(i - 1).nanos(), sinceNanos);
      longest = Math.max(longest, acknowledged.get(i).nanos() - before);
    }
    return longest / 1e9;
  }

  /** The errors of the failed writes. */
  public synchronized List<String> failures() {
    return List.copyOf(failures);
  }

  /** Number of acknowledged documents that this client does not find. */
  public int lost(TapClient client) {
    Set<Integer> found = new HashSet<>();
    client
        .database("test")
        .collection(collection.name())
        .find()
        .forEach(document -> found.add(document.getInteger("_id")));
    return (int) acknowledged().stream().filter(each -> !found.contains(each.id())).count();
  }

  @Override
  public void close() {
    stop();
  }

  /** Stops writing and waits for the last write. */
  public void stop() {
    closed = true;
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
