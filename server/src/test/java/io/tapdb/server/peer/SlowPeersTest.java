// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.peer.StreamListener;
import io.tapdb.server.peer.PeersContract.Outcome;
import io.tapdb.server.wire.Compression;
import io.tapdb.testkit.Eventually;
import io.tapdb.testkit.NarrowLine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members at the two ends of a line that needs seconds for one message. */
@Tag("full")
@Timeout(60)
class SlowPeersTest {
  private static final Packing PACKING = new Packing(List.of(Compression.ZLIB), true);
  private static final long BYTES_PER_SECOND = 400_000;
  private static final long LIMIT_MILLIS = 2000;

  /** Takes twice the limit. */
  private static final int LONG_BYTES = 1_600_000;

  private static final Doc SMALL = new DocWriter().put("x", 1).build();

  private final List<GrpcMember> members = new ArrayList<>();
  private GrpcMember near;
  private GrpcMember far;
  private NarrowLine line;
  private HostPort to;

  private void connect(Packing ofNear, Packing ofFar) throws IOException, InterruptedException {
    near = new GrpcMember(ofNear);
    far = new GrpcMember(ofFar);
    members.addAll(List.of(near, far));
    members.forEach(GrpcMember::restart);
    line = new NarrowLine(far.port, BYTES_PER_SECOND, 64 << 10);
    to = new HostPort("127.0.0.1", line.port());
    assertThat(call(SMALL, 20_000).get()).isInstanceOf(Doc.class);
  }

  @AfterEach
  void end() throws IOException {
    members.forEach(GrpcMember::kill);
    line.close();
  }

  private Outcome call(Doc command, long millis) {
    Outcome outcome = new Outcome();
    near.peers().call(to, command, millis, outcome);
    return outcome;
  }

  private static Doc text(int bytes) {
    return new DocWriter().put(GrpcMember.WORDS, bytes).build();
  }

  private Outcome beginLongReply() {
    Outcome outcome = call(text(LONG_BYTES), LIMIT_MILLIS);
    Eventually.until("its first bytes", () -> line.bytesDown() > 100_000);
    return outcome;
  }

  @Test
  void aReplyThatMovesAndOneBehindItOutlastTheirLimit() throws Exception {
    connect(Packing.NONE, Packing.NONE);
    Outcome slow = beginLongReply();
    Outcome behind = call(SMALL, LIMIT_MILLIS);
    assertThat(slow.get()).isInstanceOf(Doc.class);
    assertThat(behind.get()).isInstanceOf(Doc.class);
    assertThat(line.bytesDown()).isLessThan(LONG_BYTES * 11L / 10);
    Line measured = near.peers().line(to).orElseThrow();
    assertThat(measured.bytesIn()).isBetween(LONG_BYTES * 99L / 100, line.bytesDown());
  }

  /** The buffers of loopback have all of it already, so it takes as long as without the cancel. */
  @Test
  void anUnwantedReplyIsCancelledAndOneBehindItsRestOutlastsItsLimit() throws Exception {
    connect(Packing.NONE, Packing.NONE);
    Outcome unwanted = beginLongReply();

    unwanted.isWanted = false;

    assertThat(unwanted.get()).isEqualTo("the reply is no longer wanted");
    assertThat(call(SMALL, LIMIT_MILLIS).get()).isInstanceOf(Doc.class);
  }

  /** A request that takes twice the limit, with a short reply. */
  private Outcome beginLongRequest() {
    Doc request = new DocWriter().copyAll(text(6)).copyAll(GrpcMember.words(LONG_BYTES)).build();
    Outcome outcome = call(request, LIMIT_MILLIS);
    Eventually.until("its first bytes", () -> line.bytesUp() > 100_000);
    return outcome;
  }

  @Test
  void aRequestThatMovesOutlastsItsLimit() throws Exception {
    connect(Packing.NONE, Packing.NONE);

    assertThat(beginLongRequest().get()).isInstanceOf(Doc.class);
  }

  @Test
  void aLineThatDiesInTheMiddleOfARequestEndsTheCall() throws Exception {
    connect(Packing.NONE, Packing.NONE);
    Outcome slow = beginLongRequest();

    line.die();

    assertThat(slow.get()).isEqualTo("no answer in time");
  }

  @Test
  void thePrefaceOfAReplyArrivesLongBeforeIt() throws Exception {
    connect(Packing.NONE, Packing.NONE);
    Doc echoed =
        new DocWriter().copyAll(GrpcMember.words(400_000)).put(Peers.PREFACE, SMALL).build();
    CompletableFuture<Doc> begun = new CompletableFuture<>();
    CompletableFuture<Long> bytesThen = begun.thenApply(any -> line.bytesDown());

    near.peers()
        .call(
            to,
            echoed,
            LIMIT_MILLIS,
            new Peers.ReplyListener() {
              @Override
              public void begun(Doc preface) {
                begun.complete(preface);
              }

              @Override
              public void replied(Doc reply) {
                begun.complete(Doc.EMPTY);
              }

              @Override
              public void failed(String reason) {
                begun.completeExceptionally(new IOException(reason));
              }
            });

    assertThat(begun.get().sameBytes(SMALL)).isTrue();
    assertThat(bytesThen.get()).isLessThan(400_000);
  }

  @Test
  void aHeartbeatOvertakesALongReply() throws Exception {
    connect(Packing.NONE, Packing.NONE);
    Outcome slow = beginLongReply();
    Outcome urgent = new Outcome();
    near.peers().callUrgently(to, SMALL, 20_000, urgent);
    assertThat(urgent.get()).isInstanceOf(Doc.class);
    assertThat(slow.received).isEmpty();
  }

  @Test
  void aLineThatDiesInTheMiddleOfAReplyEndsTheCall() throws Exception {
    connect(Packing.NONE, Packing.NONE);
    Outcome slow = beginLongReply();
    line.die();
    assertThat(slow.get()).isEqualTo("no answer in time");
  }

  @Test
  void theRepliesToOthersDoNotKeepAnUnansweredCallAlive() throws Exception {
    connect(Packing.NONE, Packing.NONE);
    Outcome unanswered = call(new DocWriter().put("silence", 1).build(), LIMIT_MILLIS);
    while (unanswered.received.isEmpty()) {
      assertThat(call(text(100_000), 20_000).get()).isInstanceOf(Doc.class);
    }
    assertThat(unanswered.get()).isEqualTo("no answer in time");
  }

  @Test
  void aStreamSaysThatALongMessageIsArriving() throws Exception {
    connect(PACKING, PACKING);
    AtomicInteger notices = new AtomicInteger();
    CompletableFuture<byte[]> arrived = new CompletableFuture<>();
    var unused =
        near.peers()
            .open(
                to,
                SMALL,
                new StreamListener() {
                  @Override
                  public void arriving() {
                    notices.incrementAndGet();
                  }

                  @Override
                  public void message(byte[] bytes) {
                    arrived.complete(bytes);
                  }

                  @Override
                  public void ended(String reason) {
                    arrived.completeExceptionally(new IOException(reason));
                  }
                });
    byte[] message = new byte[LONG_BYTES];
    byte[] noise = new byte[LONG_BYTES / 4];
    new Random(1).nextBytes(noise);
    System.arraycopy(noise, 0, message, 0, noise.length);
    far.incoming().next().stream.send(message);
    assertThat(arrived.get()).isEqualTo(message);
    assertThat(notices).hasPositiveValue();
    assertThat(line.bytesDown()).isLessThan(LONG_BYTES / 2);
  }

  @Test
  void repliesAreCompressedIfBothEndsCan() throws Exception {
    connect(PACKING, PACKING);
    assertThat(bytesOfAText()).isLessThan(10_000);
    assertThat(near.peers().line(to).orElseThrow().bytesSaved()).isGreaterThan(90_000);
  }

  @Test
  void aCallerThatOffersNothingGetsPlainReplies() throws Exception {
    connect(Packing.NONE, PACKING);
    assertThat(bytesOfAText()).isGreaterThan(100_000);
  }

  @Test
  void nothingIsCompressedWithinAMachine() throws Exception {
    Packing usual = Packing.of(List.of("zlib"));
    connect(usual, usual);
    assertThat(bytesOfAText()).isGreaterThan(100_000);
  }

  private long bytesOfAText() throws InterruptedException {
    Doc reply = (Doc) call(text(100_000), 20_000).get();
    assertThat(reply.get("text").string())
        .isEqualTo(GrpcMember.words(100_000).get("text").string());
    return line.bytesDown();
  }
}
