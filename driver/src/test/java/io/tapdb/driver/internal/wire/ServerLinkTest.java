// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.wire;

import static io.tapdb.driver.internal.wire.LinkScene.awaitAnswer;
import static io.tapdb.driver.internal.wire.LinkScene.awaitAnswers;
import static io.tapdb.driver.internal.wire.LinkScene.awaitHeld;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.driver.TapException;
import io.tapdb.driver.fake.FakeCommand;
import io.tapdb.driver.fake.FakeServer;
import io.tapdb.driver.internal.bson.BsonBuffer;
import io.tapdb.driver.internal.bson.CommandWriter;
import io.tapdb.testkit.Eventually;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Calls and replies on a working link. */
class ServerLinkTest {
  @AutoClose private final LinkScene scene = new LinkScene();
  private final FakeServer server = scene.server;

  @Test
  void repliesInAnyOrderReachTheirCalls() {
    Queue<FakeCommand> held = server.hold("echo");
    scene.link(1, 100, 100);
    Seeds.forEach(
        20,
        random -> {
          List<PendingCall<Long>> calls = scene.submitAll(50, false);
          awaitHeld(held, 50);
          List<FakeCommand> shuffled = new ArrayList<>(held);
          held.clear();
          Collections.shuffle(shuffled, new Random(random.nextLong()));
          shuffled.forEach(server::handle);
          awaitAnswers(calls);
        });
  }

  @Test
  void noMoreAreInFlightThanTheBoundAllows() {
    Queue<FakeCommand> held = server.hold("echo");
    scene.link(1, 4, 100);
    List<PendingCall<Long>> calls = scene.submitAll(20, false);
    for (int done = 0; done < 20; done++) {
      Eventually.until("the next is there", () -> !held.isEmpty());
      awaitHeld(held, Math.min(4, 20 - done));
      server.handle(held.poll());
    }
    awaitAnswers(calls);
    assertThat(server.commands()).extracting(FakeCommand::id).allMatch(id -> id > 0);
  }

  @Test
  void whoDoesNotWaitIsRefusedBeyondTheBoundAndWhoWaitsIsNot() {
    Queue<FakeCommand> held = server.hold("echo");
    scene.link(1, 2, 3);
    List<PendingCall<Long>> taken = scene.submitAll(5, false);
    PendingCall<Long> refused = scene.submit(77, false);
    assertThatThrownBy(refused::join)
        .hasCauseInstanceOf(TapException.class)
        .hasMessageContaining("may queue (3)");
    PendingCall<Long> patient = scene.submit(5, true);
    taken.add(patient);
    assertThat(patient).isNotDone();
    awaitHeld(held, 2);
    server.behave("echo");
    held.forEach(server::handle);
    awaitAnswers(taken);
    awaitAnswer(scene.submit(7, false), 7);
    assertThat(server.commands()).hasSize(7);
  }

  @Test
  void aServerThatStopsReadingStopsTheSenderBeforeItsMemoryFills() {
    ServerLink link = scene.link(1, 100_000, 100_000);
    awaitAnswer(scene.submit(-1, true), -1);
    server.stopReading();
    BsonBuffer large = CommandWriter.whole(new Document("echo", 1L).append("x", new byte[64_000]));
    List<PendingCall<Long>> calls = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      PendingCall<Long> call = LinkScene.call(large, false);
      link.submit(call);
      calls.add(call);
    }
    // 32 MB were submitted; the drainer may pass only a small part of that to gRPC in advance
    Eventually.until("most of them wait", () -> waiting(link) > 300);
    // the server had already requested one message
    assertThat(calls.stream().filter(PendingCall::isDone)).hasSizeLessThanOrEqualTo(1);
    server.readAgain();
    calls.forEach(call -> awaitAnswer(call, 1));
  }

  private static int waiting(ServerLink link) {
    AtomicInteger waiting = new AtomicInteger();
    link.forEach(
        call -> {
          if (call.id == 0) {
            waiting.incrementAndGet();
          }
        });
    return waiting.get();
  }

  @Test
  void aCallCancelledBeforeItWasSentIsNeverSent() {
    Queue<FakeCommand> held = server.hold("echo");
    scene.link(1, 1, 10);
    List<PendingCall<Long>> calls = scene.submitAll(3, false);
    awaitHeld(held, 1);
    assertThat(calls.get(1).cancel(true)).isTrue();
    server.behave("echo");
    server.handle(held.poll());
    awaitAnswer(calls.get(0), 0);
    awaitAnswer(calls.get(2), 2);
    assertThat(server.commands()).hasSize(2);
    assertThat(server.cancels()).isZero();
  }

  @Test
  void aCallCancelledInFlightKeepsItsPlaceUntilTheServerAnswers() {
    Queue<FakeCommand> held = server.hold("echo");
    scene.link(1, 1, 10);
    List<PendingCall<Long>> calls = scene.submitAll(2, false);
    awaitHeld(held, 1);
    calls.get(0).cancel(true);
    Eventually.until("the server knows", () -> held.peek().isCancelled());
    assertThat(server.commands()).hasSize(1);
    server.behave("echo");
    held.poll().fail(11601, "Interrupted", "stopped");
    awaitAnswer(calls.get(1), 1);
  }

  @Test
  void cancellingAtTheVeryMomentOfTheReplyLosesNothing() {
    scene.link(2, 8, 1000);
    for (int round = 0; round < 300; round++) {
      PendingCall<Long> call = scene.submit(round, false);
      if (round % 3 == 0) {
        Thread.onSpinWait();
      }
      call.cancel(true);
      assertThat(call.isDone()).isTrue();
    }
    awaitAnswer(scene.submit(7, false), 7);
    Eventually.until("nothing is left", () -> scene.inFlight() == 0);
  }

  @Test
  void loadGoesToTheStreamThatHasLess() {
    Queue<FakeCommand> held = server.hold("echo");
    scene.link(4, 100, 100);
    List<PendingCall<Long>> calls = scene.submitAll(40, false);
    awaitHeld(held, 40);
    assertThat(held.stream().map(FakeCommand::session).distinct()).hasSize(4);
    for (FakeCommand command : held) {
      assertThat(held.stream().filter(other -> other.session() == command.session())).hasSize(10);
    }
    assertThat(calls).noneMatch(PendingCall::isDone);
  }
}
