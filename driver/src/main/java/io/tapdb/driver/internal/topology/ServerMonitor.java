// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.topology;

import io.tapdb.driver.TapNetworkException;
import io.tapdb.driver.internal.bson.CommandWriter;
import io.tapdb.driver.internal.topology.ServerDescription.Problem;
import io.tapdb.driver.internal.wire.PendingCall;
import io.tapdb.driver.internal.wire.Request;
import io.tapdb.driver.internal.wire.ServerLink;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.bson.Document;

/**
 * Monitors one server with {@code hello} for as long as the client lives.
 *
 * <p>Servers that support a topology version are asked with a streaming or awaitable {@code hello},
 * which they answer as soon as their state changes; others are polled. An unreachable server is
 * retried quickly, with growing delays, while a command waits for a server, and at the normal
 * interval otherwise.
 *
 * <p>Confined to the timer's thread.
 */
final class ServerMonitor {
  private static final int FIRST_PAUSE_MILLIS = 10;
  private static final int LONGEST_PAUSE_MILLIS = 500;

  /**
   * Head start of a new connection attempt: a check sent at once would still fail on the old
   * connection.
   */
  private static final long HEAD_START_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** After this time without a check, retries start with short delays again. */
  private static final long GOOD_WHILE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final ServerLink link;
  private final Topology topology;
  private final TopologySettings settings;
  private final ScheduledExecutorService timer;
  private final RoundTrip roundTrip = new RoundTrip();

  /** The running check, if any, and the topology version whose change it waits for. */
  private PendingCall<Received> question;

  private TopologyVersion awaited;
  private boolean askAgain;

  /** The next scheduled check, and whether it is an early one. */
  private Future<?> next;

  private boolean soon;
  private boolean reconnecting;
  private Future<?> measuring;
  private TopologyVersion known;
  private int pauseMillis = FIRST_PAUSE_MILLIS;
  private long askedNanos = System.nanoTime() - GOOD_WHILE_NANOS;
  private boolean stopped;

  private record Received(ServerHello hello, long nanos) {}

  ServerMonitor(
      ServerLink link,
      Topology topology,
      TopologySettings settings,
      ScheduledExecutorService timer) {
    this.link = link;
    this.topology = topology;
    this.settings = settings;
    this.timer = timer;
  }

  /** Starts monitoring. */
  void start() {
    ask();
  }

  /** Stops monitoring. */
  void stop() {
    stopped = true;
    forgetNext();
    PendingCall<Received> old = question;
    question = null;
    if (old != null) {
      old.cancel(true);
    }
  }

  /** Checks soon, because a command waits for a server, unless a reply is due anyway. */
  void checkSoon() {
    if (!stopped && question == null && !soon) {
      askSoon();
    }
  }

  /** Checks soon, because the last known state is in doubt. */
  void recheck() {
    known = null;
    if (stopped || soon) {
      return;
    }
    if (question != null && awaited == null) {
      askAgain = true;
      return;
    }
    PendingCall<Received> old = question;
    question = null;
    if (old != null) {
      old.cancel(true);
    }
    askSoon();
  }

  private void askSoon() {
    long sinceAsked = System.nanoTime() - askedNanos;
    if (sinceAsked > GOOD_WHILE_NANOS) {
      pauseMillis = FIRST_PAUSE_MILLIS;
    }
    // jitter: clients that lost the same server should not all reconnect at the same moment
    int pause = pauseMillis / 2 + ThreadLocalRandom.current().nextInt(pauseMillis / 2 + 1);
    pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, pauseMillis * 2);
    long left = TimeUnit.MILLISECONDS.toNanos(pause) - sinceAsked;
    if (left <= 0) {
      ask();
    } else {
      askIn(left);
      soon = true;
    }
  }

  private void askLater() {
    askIn(TimeUnit.MILLISECONDS.toNanos(settings.times().heartbeatMillis()));
  }

  private void askIn(long nanos) {
    forgetNext();
    next = timer.schedule(this::ask, nanos, TimeUnit.NANOSECONDS);
  }

  private void forgetNext() {
    if (next != null) {
      next.cancel(false);
      next = null;
    }
    soon = false;
  }

  private void ask() {
    forgetNext();
    if (stopped || reconnectsFirst()) {
      return;
    }
    askedNanos = System.nanoTime();
    awaited = known;
    PendingCall<Received> asked =
        PendingCall.of(
            awaited == null ? greeting() : waiting(awaited),
            reply -> new Received(HelloReader.read(reply), System.nanoTime()),
            true);
    question = asked;
    CheckLimit limit = limit(asked);
    var unused =
        asked.whenCompleteAsync(
            (received, failure) -> {
              limit.end();
              answered(asked, received, failure);
            },
            timer);
    link.ask(asked);
    if (awaited != null && measuring == null) {
      measure();
    }
  }

  private boolean reconnectsFirst() {
    if (reconnecting || !link.isFailing()) {
      reconnecting = false;
      return false;
    }
    reconnecting = true;
    link.retryNow();
    askIn(HEAD_START_NANOS);
    soon = true;
    return true;
  }

  private CheckLimit limit(PendingCall<?> check) {
    int gapMillis = settings.link().connectTimeoutMillis();
    return CheckLimit.start(timer, link.silence(), limitMillis(), gapMillis, check);
  }

  private long limitMillis() {
    return (long) settings.link().connectTimeoutMillis()
        + (awaited == null ? 0 : settings.times().heartbeatMillis());
  }

  private Request greeting() {
    CommandWriter hello = CommandWriter.of("hello");
    Document client =
        new Document("driver", new Document("name", "tapdb-java"))
            .append("os", new Document("type", System.getProperty("os.name")))
            .append("platform", "Java " + Runtime.version().feature());
    if (settings.appName() != null) {
      client.append("application", new Document("name", settings.appName()));
    }
    return Request.of("admin", hello.document("client", client).finish()).pinnedTo(link);
  }

  private Request waiting(TopologyVersion version) {
    CommandWriter hello =
        CommandWriter.of("hello")
            .document("topologyVersion", version.toDocument())
            .int32("maxAwaitTimeMS", settings.times().heartbeatMillis());
    return Request.of("admin", hello.finish()).pinnedTo(link);
  }

  private void answered(PendingCall<Received> asked, Received received, Throwable failure) {
    if (asked != question || stopped) {
      return;
    }
    question = null;
    boolean doubted = askAgain;
    askAgain = false;
    if (failure != null) {
      failed(failure);
    } else {
      received(received, doubted);
    }
  }

  private void failed(Throwable failure) {
    known = null;
    roundTrip.reset();
    Problem problem = new Problem(failure.getMessage(), failure);
    if (failure instanceof CancellationException) {
      problem = new Problem("it did not answer within " + limitMillis() + " ms", null);
      link.interruptHellos(new TapNetworkException(problem.why()));
    }
    boolean wasKnown = topology.failed(link, problem);
    if (stopped) {
      return;
    }
    if (wasKnown || topology.isSearching()) {
      askSoon();
    } else {
      askLater();
    }
  }

  private void received(Received received, boolean doubted) {
    ServerHello hello = received.hello();
    long tookNanos = received.nanos() - askedNanos;
    if (awaited == null) {
      roundTrip.add(tookNanos);
    }
    known = hello.type() == ServerType.UNKNOWN || doubted ? null : hello.topologyVersion();
    topology.helloReceived(link, hello, roundTrip.averageNanos());
    if (stopped) {
      return;
    }
    if (known != null && (awaited == null || isNews(tookNanos))) {
      ask();
    } else if (doubted || topology.isSearching()) {
      askSoon();
    } else {
      askLater();
    }
  }

  /**
   * Whether the reply reports a change or came after a long wait; if neither, the server does not
   * support waiting.
   */
  private boolean isNews(long tookNanos) {
    return !known.equals(awaited)
        || tookNanos > TimeUnit.MILLISECONDS.toNanos(settings.times().heartbeatMillis()) / 2;
  }

  /** Measures the latency with a short check, now and from time to time. */
  private void measure() {
    measuring = null;
    if (stopped || awaited == null || question == null) {
      return;
    }
    long start = System.nanoTime();
    PendingCall<Long> asked =
        PendingCall.of(
            Request.of("admin", CommandWriter.of("hello").finish()).pinnedTo(link),
            reply -> System.nanoTime() - start,
            true);
    CheckLimit limit = limit(asked);
    var unused =
        asked.whenCompleteAsync(
            (nanos, failure) -> {
              limit.end();
              if (failure == null && !stopped) {
                roundTrip.add(nanos);
                topology.measured(link, roundTrip.averageNanos());
              }
            },
            timer);
    link.ask(asked);
    measuring =
        timer.schedule(this::measure, settings.times().heartbeatMillis(), TimeUnit.MILLISECONDS);
  }
}
