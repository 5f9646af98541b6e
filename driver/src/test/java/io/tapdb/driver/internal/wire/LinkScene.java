// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapNetworkException;
import io.tapdb.driver.fake.FakeCommand;
import io.tapdb.driver.fake.FakeServer;
import io.tapdb.driver.internal.bson.BsonBuffer;
import io.tapdb.driver.internal.bson.CommandWriter;
import io.tapdb.driver.internal.bson.FieldWalk;
import io.tapdb.testkit.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** A link to a server that echoes numbers, and the reports to its listener. */
final class LinkScene implements AutoCloseable {
  private static final int TIMEOUT_SECONDS = 20;

  final FakeServer server = FakeServer.start();
  final Queue<PendingCall<?>> unsent = new ConcurrentLinkedQueue<>();
  final AtomicInteger breaks = new AtomicInteger();
  private ServerLink link;

  private final LinkListener listener =
      new LinkListener() {
        @Override
        public void broke(ServerLink which, TapNetworkException reason) {
          assertThat(which).isSameAs(link);
          breaks.incrementAndGet();
        }

        @Override
        public void unsent(PendingCall<?> call, TapNetworkException reason) {
          unsent.add(call);
        }

        @Override
        public void lost(PendingCall<?> call, TapNetworkException failure) {
          call.fail(failure);
        }

        @Override
        public boolean refused(PendingCall<?> call, ServerLink which, TapCommandException failure) {
          return false;
        }
      };

  /** A link with this many streams, and these limits of running and waiting calls on each. */
  ServerLink link(int sessions, int maxInFlight, int maxQueued) {
    HostAddress address = HostAddress.parse(server.host());
    LinkSettings settings = new LinkSettings(sessions, maxInFlight, maxQueued, 5000);
    link = ServerLink.to(address, settings, listener);
    return link;
  }

  @Override
  public void close() {
    if (link != null) {
      link.close();
    }
    server.close();
  }

  /** A call whose reply must contain that number. */
  static PendingCall<Long> call(int number, boolean patient) {
    return call(CommandWriter.of("echo", number).finish(), patient);
  }

  static PendingCall<Long> call(BsonBuffer command, boolean patient) {
    return PendingCall.of(Request.of("test", command), LinkScene::number, patient);
  }

  /** Reads the number from an echo. */
  private static long number(Reply reply) {
    FieldWalk walk = new FieldWalk(reply.bytes(), reply.offset());
    assertThat(walk.seek("echo")).isTrue();
    FieldWalk inside = walk.inside();
    assertThat(inside.seek("echo")).isTrue();
    return inside.asLong();
  }

  PendingCall<Long> submit(int number, boolean patient) {
    PendingCall<Long> call = call(number, patient);
    link.submit(call);
    return call;
  }

  /** Calls with the numbers from 0 on. */
  List<PendingCall<Long>> submitAll(int count, boolean patient) {
    List<PendingCall<Long>> calls = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      calls.add(submit(i, patient));
    }
    return calls;
  }

  /** Waits until the server has this many unanswered commands. */
  static void awaitHeld(Queue<FakeCommand> held, int count) {
    Eventually.until("the server has " + count, () -> held.size() == count);
  }

  /** Waits until the server has noticed the end of all streams. */
  void awaitNoStreams() {
    Eventually.until("the server notices", () -> server.open() == 0);
  }

  /** Waits until a call has been answered with its number. */
  static void awaitAnswer(PendingCall<Long> call, long number) {
    assertThat(answer(call)).isEqualTo(number);
  }

  static void awaitAnswers(List<PendingCall<Long>> calls) {
    for (int i = 0; i < calls.size(); i++) {
      awaitAnswer(calls.get(i), i);
    }
  }

  private static long answer(PendingCall<Long> call) {
    try {
      return call.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException failed) {
      throw new AssertionError("a call was not answered", failed);
    }
  }

  /** Waits until all calls have failed with a network error that contains this text. */
  static void awaitNetworkFailures(List<PendingCall<Long>> calls, String... words) {
    for (PendingCall<Long> call : calls) {
      var failure =
          assertThatThrownBy(() -> call.get(TIMEOUT_SECONDS, TimeUnit.SECONDS))
              .hasCauseInstanceOf(TapNetworkException.class);
      for (String word : words) {
        failure.hasMessageContaining(word);
      }
    }
  }

  /** Number of calls in the link. */
  int inFlight() {
    AtomicInteger count = new AtomicInteger();
    link.forEach(call -> count.incrementAndGet());
    return count.get();
  }

  /** Runs an action on this many threads at once, each with its number, and waits for them. */
  static void onThreads(int threads, IntConsumer work) throws InterruptedException {
    CountDownLatch finished = new CountDownLatch(threads);
    for (int t = 0; t < threads; t++) {
      int thread = t;
      Thread.ofPlatform()
          .start(
              () -> {
                work.accept(thread);
                finished.countDown();
              });
    }
    assertThat(finished.await(60, TimeUnit.SECONDS)).isTrue();
  }

  /** Waits until each call has completed or was returned. */
  void awaitEnds(Queue<PendingCall<Long>> calls) {
    Eventually.until(
        "every call has an end or was given back",
        () -> calls.stream().allMatch(call -> call.isDone() || unsent.contains(call)));
  }
}
