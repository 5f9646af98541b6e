// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.election.config.HostPort;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.ManualClock;
import io.tapdb.replica.SteppedThreads;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.peer.StreamListener;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which member of another set a reader asks, and what it makes of the answers. */
class OriginSetTest {
  private static final FeedRequest REQUEST = FeedRequest.of(Origin.MIRROR, FeedPosition.BEGINNING);

  private final ManualClock clock = new ManualClock();
  private final SteppedThreads threads = new SteppedThreads(clock);
  private final Members members = new Members();

  /** Hosts with fixed replies; the others refuse connections. */
  private final class Members implements Peers {
    final Map<String, Doc> replies = new HashMap<>();
    final List<String> asked = new ArrayList<>();
    Doc lastCommand;
    ReplyListener lastListener;
    long answerMillis;
    long pingMillis;

    @Override
    public void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
      Doc reply = replies.get(to.host());
      if (command.has("ping")) {
        if (reply == null) {
          threads.schedule(timeoutMillis, () -> listener.failed("no answer"));
        } else {
          threads.schedule(pingMillis, () -> listener.replied(Json.parse("{ok: 1}")));
        }
        return;
      }
      asked.add(to.host());
      lastCommand = command;
      lastListener = listener;
      if (reply == null || answerMillis > timeoutMillis) {
        threads.schedule(reply == null ? 0 : timeoutMillis, () -> listener.failed("no answer"));
      } else {
        threads.schedule(answerMillis, () -> listener.replied(reply));
      }
    }

    @Override
    public PeerStream open(HostPort to, Doc opening, StreamListener listener) {
      return NONE.open(to, opening, listener);
    }

    @Override
    public void probe(HostPort to, long timeoutMillis, Consumer<Probe> result) {
      NONE.probe(to, timeoutMillis, result);
    }

    @Override
    public void onLost(Consumer<HostPort> listener) {}

    @Override
    public void retain(Set<HostPort> all) {}
  }

  private void answers(String host, String primary) {
    FeedOrigin origin =
        new FeedOrigin(
            "rs",
            "ID",
            host,
            host + ":1",
            primary + ":1",
            List.of("a:1", "b:1", "c:1"),
            OpTime.NULL);
    FeedMessage.Definitions none = new FeedMessage.Definitions(List.of(), List.of(), false);
    FeedMessage message =
        new FeedMessage(origin, FeedPosition.BEGINNING, List.of(), null, 0, 0, none, Doc.EMPTY);
    members.replies.put(host, message.toReply().put("ok", 1.0).build());
  }

  private void refuses(String host, int code) {
    members.replies.put(host, Json.parse("{ok: 0, errmsg: 'no', code: " + code + "}"));
  }

  private FeedSource set(String address) {
    OriginSet set = new OriginSet(OriginAddress.parse(address), members, threads, clock);
    return new ReadAhead(set, MemoryAccount.root("readAhead", 0), threads);
  }

  private Outcome ask(FeedSource set) {
    Outcome outcome = new Outcome();
    set.ask(REQUEST, outcome);
    threads.advance(1);
    return outcome;
  }

  @Test
  void movesToThePrimaryAndAwayFromItWithoutAPause() {
    List.of("a", "b", "c").forEach(host -> answers(host, "b"));
    FeedSource set = set("a:1");
    ask(set);
    ask(set);
    assertThat(members.lastCommand.get(OriginSet.SET_ID).string()).isEqualTo("ID");
    members.replies.remove("b");

    Outcome outcome = ask(set);
    ask(set);

    assertThat(outcome.message.origin().me()).isEqualTo("c:1");
    assertThat(outcome.silences).containsExactly("b:1: no answer");
    assertThat(members.asked).containsExactly("a", "b", "b", "c", "c");
  }

  @Test
  void theReplyToAReaderThatHasLeftIsNotWanted() {
    answers("a", "a");
    members.answerMillis = 500;
    FeedSource set = set("a:1");
    ask(set);
    assertThat(members.lastListener.isWanted()).isTrue();

    set.close();

    assertThat(members.lastListener.isWanted()).isFalse();
  }

  @Test
  void aReplyThatFindsNoRoomIsAskedForAgainWithItsMemoryAndOfTheSameMember() {
    List.of("a", "b", "c").forEach(host -> answers(host, "a"));
    members.answerMillis = 500;
    ChargedSource.Turns turns =
        new ChargedSource.Turns(MemoryAccount.root("largeRounds", 10 << 20));
    Outcome outcome = ask(new ChargedSource(set("a:1,b:1"), turns, threads));
    assertThat(members.lastListener.isCharged(9 << 20)).isFalse();

    members.lastListener.foundNoRoom(9 << 20, "no room");
    threads.advance(100);

    assertThat(members.lastListener.isCharged(9 << 20)).isTrue();
    assertThat(members.lastListener.isCharged(30 << 20)).isFalse();
    threads.advance(1000);
    assertThat(outcome.message).isNotNull();
    assertThat(outcome.silences).isEmpty();
    assertThat(members.asked).containsExactly("a", "a");
  }

  @Test
  void aLateFailureIsNotHeldAgainstAMemberThatWasChosenSince() {
    List.of("a", "b", "c").forEach(host -> answers(host, "b"));
    OriginSet shared = new OriginSet(OriginAddress.parse("a:1"), members, threads, clock);
    MemoryAccount none = MemoryAccount.root("readAhead", 0);
    members.answerMillis = 100_000;
    Outcome late = ask(new ReadAhead(shared, none, threads));
    members.answerMillis = 0;
    ask(new ReadAhead(shared, none, threads));

    threads.advance(10_000);

    assertThat(late.message.origin().me()).isEqualTo("b:1");
  }

  @Test
  void aDirectConnectionStaysWithItsHostUntilThatAnswers() {
    answers("a", "b");
    answers("b", "b");
    FeedSource set = set("tapdb://a:1/db.c?directConnection=true");
    ask(set);
    refuses("a", 13436);
    Outcome outcome = ask(set);
    threads.advance(60_000);
    assertThat(outcome.refusal).isNull();
    answers("a", "b");
    threads.advance(1000);

    assertThat(outcome.message).isNotNull();
    assertThat(members.asked).containsOnly("a").hasSizeLessThan(100);
  }

  @ParameterizedTest
  @ValueSource(ints = {286, 59})
  void aShortOplogOrAnOldVersionCountsOnlyIfNoMemberDoesBetter(int code) {
    refuses("a", code);
    answers("b", "b");
    assertThat(ask(set("a:1,b:1")).message).isNotNull();

    TapdbException refusal = ask(set("a:1,c:1")).refusal;
    assertThat(refusal.code().code()).isEqualTo(code == 59 ? 115 : code);
    assertThat(refusal).hasMessageContaining(code == 59 ? "needs TapDB 0.6.0 or later" : "a:1: no");
  }

  @Test
  void aMissingRightIsReportedAtOnce() {
    refuses("a", 13);
    assertThat(ask(set("a:1,b:1")).refusal.code()).isEqualTo(ErrorCode.UNAUTHORIZED);
    assertThat(members.asked).containsExactly("a");
  }

  @Test
  void waitsLongerForAMemberThatIsOnlySlow() {
    answers("a", "a");
    members.answerMillis = 20_000;
    Outcome outcome = ask(set("a:1"));
    threads.advance(60_000);
    assertThat(outcome.message).isNotNull();
  }

  @Test
  void waitsForOneOfSeveralSlowMembersThatAreFarAway() {
    List.of("a", "b", "c").forEach(host -> answers(host, "a"));
    members.answerMillis = 100_000;
    members.pingMillis = 500;
    Outcome outcome = ask(set("a:1,b:1,c:1"));
    threads.advance(120_000);
    assertThat(outcome.message).isNotNull();
  }

  @Test
  void leavesASlowMemberAsSoonAsItAnswersNoPing() {
    answers("a", "a");
    members.answerMillis = 100_000;
    Outcome outcome = ask(set("a:1"));
    threads.advance(30_000);
    assertThat(outcome.silences).hasSize(1);
    members.replies.remove("a");
    threads.advance(6000);
    assertThat(outcome.silences).hasSizeGreaterThan(1);
  }

  @Test
  void asksNoMoreOnceItIsClosed() {
    FeedSource set = set("a:1");
    ask(set);
    set.close();
    threads.advance(60_000);
    assertThat(members.asked).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "tapdb://u:SECRET@a/d.c",
        "mongodb://a",
        "a:0",
        "a?tls=yes",
        "a?password=SECRET"
      })
  void refusesAnAddressWithoutRepeatingItsPassword(String address) {
    assertThatThrownBy(() -> OriginAddress.parse(address))
        .isInstanceOf(TapdbException.class)
        .hasMessageNotContaining("SECRET");
  }
}
