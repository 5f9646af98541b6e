// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.wire;

import static io.tapdb.driver.internal.wire.LinkScene.awaitAnswer;
import static io.tapdb.driver.internal.wire.LinkScene.awaitHeld;
import static io.tapdb.driver.internal.wire.LinkScene.awaitNetworkFailures;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapNetworkException;
import io.tapdb.driver.fake.FakeCommand;
import io.tapdb.driver.fake.FakeServer;
import io.tapdb.testkit.Eventually;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The fate of calls when streams break, when a link is interrupted, and when it is closed. */
class ServerLinkBreaksTest {
  @AutoClose private final LinkScene scene = new LinkScene();
  private final FakeServer server = scene.server;

  private static TapNetworkException frozen() {
    return new TapNetworkException("it is frozen");
  }

  private void awaitGivenBack(List<PendingCall<Long>> calls) {
    Eventually.until("the rest is given back", () -> scene.unsent.size() == calls.size());
    assertThat(scene.unsent).containsExactlyElementsOf(calls);
    assertThat(calls).noneMatch(PendingCall::isDone);
  }

  private void awaitGivenBack(PendingCall<Long> call) {
    Eventually.until("it is given back", () -> scene.unsent.contains(call));
  }

  private void awaitBreak() {
    Eventually.until("the break is noticed", () -> scene.breaks.get() == 1);
  }

  @Test
  void aBrokenStreamFailsWhatWasSentAndGivesBackWhatWasNot() {
    Queue<FakeCommand> held = server.hold("echo");
    scene.link(1, 2, 10);
    List<PendingCall<Long>> calls = scene.submitAll(5, false);
    awaitHeld(held, 2);
    held.peek().breakStream(Status.UNAVAILABLE.withDescription("told to"));
    awaitNetworkFailures(calls.subList(0, 2), server.host(), "UNAVAILABLE, told to");
    awaitGivenBack(calls.subList(2, 5));
    assertThat(scene.breaks).hasValue(1);
  }

  @Test
  void theNextUseOpensABrokenStreamAgain() {
    scene.link(1, 10, 10);
    awaitAnswer(scene.submit(1, false), 1);
    server.breakStreams();
    awaitBreak();
    assertThat(server.open()).isZero();
    awaitAnswer(scene.submit(2, false), 2);
    assertThat(server.opened()).isEqualTo(2);
  }

  @Test
  void oneBrokenStreamLeavesTheOthersAlone() throws Exception {
    Queue<FakeCommand> held = server.hold("echo");
    scene.link(2, 10, 10);
    List<PendingCall<Long>> calls = scene.submitAll(4, false);
    awaitHeld(held, 4);
    assertThat(server.open()).isEqualTo(2);
    FakeCommand victim = held.peek();
    victim.breakStream(Status.INTERNAL);
    held.stream().filter(one -> one.session() != victim.session()).forEach(server::handle);
    int failed = 0;
    for (PendingCall<Long> call : calls) {
      failed += call.handle((ok, failure) -> failure == null ? 0 : 1).get(20, TimeUnit.SECONDS);
    }
    assertThat(failed).isEqualTo(2);
    assertThat(scene.breaks).hasValue(1);
  }

  @Test
  void aReplyNobodyAskedForEndsTheStream() {
    server.on(
        "echo",
        command -> {
          command.reply("{ok: 1, echo: {echo: 5}}");
          command.reply("{ok: 1, echo: {echo: 5}}");
        });
    scene.link(1, 10, 10);
    awaitAnswer(scene.submit(5, false), 5);
    awaitBreak();
    scene.awaitNoStreams();
    server.behave("echo");
    awaitAnswer(scene.submit(6, false), 6);
  }

  @Test
  void aServerThatIsNotThereGivesTheCallBack() {
    server.stop();
    scene.link(1, 10, 10);
    PendingCall<Long> call = scene.submit(1, false);
    awaitGivenBack(call);
    assertThat(call).isNotDone();
    assertThat(scene.breaks).hasValue(1);
  }

  @Test
  void anInterruptionFailsWhatIsInFlightAndGivesBackTheRestUntilTheServerHasRecovered() {
    Queue<FakeCommand> held = server.hold("echo");
    ServerLink link = scene.link(1, 2, 10);
    List<PendingCall<Long>> calls = scene.submitAll(5, false);
    awaitHeld(held, 2);
    link.interrupt(frozen());
    awaitNetworkFailures(calls.subList(0, 2), "it is frozen");
    awaitGivenBack(calls.subList(2, 5));
    awaitGivenBack(scene.submit(5, false));
    scene.awaitNoStreams();
    // it was deliberate, so the listener is not informed
    assertThat(scene.breaks).hasValue(0);
    assertThat(link.load()).isZero();
    server.behave("echo");
    link.recovered();
    awaitAnswer(scene.submit(6, false), 6);
  }

  @Test
  void questionsAreAskedDuringAnInterruptionToo() {
    ServerLink link = scene.link(1, 1, 0);
    link.interrupt(frozen());
    PendingCall<Long> question = LinkScene.call(1, true);
    link.ask(question);
    awaitAnswer(question, 1);
    assertThat(link.load()).isZero();
  }

  @Test
  void aQuestionAfterInterruptedOnesGoesOutOnANewStream() {
    Queue<FakeCommand> held = server.hold("echo");
    ServerLink link = scene.link(1, 1, 0);
    for (int round = 1; round <= 20; round++) {
      PendingCall<Long> old = LinkScene.call(1, true);
      link.ask(old);
      awaitHeld(held, 1);
      held.clear();
      link.interruptHellos(new TapNetworkException("it does not answer"));
      PendingCall<Long> next = LinkScene.call(2, true);
      link.ask(next);
      awaitNetworkFailures(List.of(old), "it does not answer");
      awaitHeld(held, 1);
      server.handle(held.poll());
      awaitAnswer(next, 2);
      assertThat(server.opened()).isEqualTo(round + 1);
    }
  }

  @Test
  void aRetiredLinkGivesEverythingBackAndLetsGo() {
    Queue<FakeCommand> held = server.hold("echo");
    ServerLink link = scene.link(1, 2, 10);
    PendingCall<Long> sent = scene.submit(1, false);
    awaitHeld(held, 1);
    link.retire(new TapNetworkException("it is not used any more"));
    awaitNetworkFailures(List.of(sent), "not used");
    awaitGivenBack(scene.submit(2, false));
    scene.awaitNoStreams();
  }

  @Test
  void closingFailsWhatIsPendingAndWhatComesLater() {
    Queue<FakeCommand> held = server.hold("echo");
    ServerLink link = scene.link(1, 2, 10);
    List<PendingCall<Long>> calls = scene.submitAll(5, true);
    awaitHeld(held, 2);
    link.close();
    calls.add(scene.submit(6, true));
    for (PendingCall<Long> call : calls) {
      assertThatThrownBy(call::join)
          .hasCauseInstanceOf(TapException.class)
          .hasMessageContaining("closed");
    }
    assertThat(scene.inFlight()).isZero();
    scene.awaitNoStreams();
  }

  @Test
  void manyThreadsThatSendWhileTheLinkIsInterruptedLoseNoCall() throws Exception {
    ServerLink link = scene.link(2, 16, 100_000);
    Queue<PendingCall<Long>> all = new ConcurrentLinkedQueue<>();
    LinkScene.onThreads(
        8,
        thread -> {
          for (int i = 0; i < 500; i++) {
            all.add(scene.submit(i, true));
            if (i % 50 == 0 && thread == 0) {
              link.interrupt(frozen());
              link.recovered();
            }
          }
        });
    scene.awaitEnds(all);
    Eventually.until("the count is right", () -> link.load() == 0);
    assertThat(scene.breaks).hasValue(0);
    awaitAnswer(scene.submit(7, false), 7);
  }

  @Test
  void manyThreadsThatSendAndCancelWhileStreamsBreakLoseNoCall() throws Exception {
    scene.link(2, 16, 100_000);
    Queue<PendingCall<Long>> all = new ConcurrentLinkedQueue<>();
    LinkScene.onThreads(
        16,
        thread -> {
          for (int i = 0; i < 500; i++) {
            PendingCall<Long> call = scene.submit(i, thread % 2 == 0);
            all.add(call);
            if (i % 7 == 0) {
              call.cancel(true);
            } else if (i % 50 == 0 && thread == 0) {
              server.breakStreams();
            }
          }
        });
    assertThat(all).hasSize(16 * 500);
    scene.awaitEnds(all);
    Eventually.until("nothing is left", () -> scene.inFlight() == 0);
    awaitAnswer(scene.submit(7, false), 7);
  }
}
