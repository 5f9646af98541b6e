// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import static io.tapdb.election.config.MemberOptions.ARBITER;
import static io.tapdb.election.config.MemberOptions.ORDINARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.election.config.Configs;
import io.tapdb.election.config.MemberOptions;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.view.MemberView.Obstacle;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A member to which the others cannot connect does not lead, and a cut link deposes nobody. */
class WayInTest {
  private static final MemberOptions PREFERRED = ORDINARY.withPriority(2);

  record Case(long seed, int timeout, boolean resets) {
    VirtualSet started(MemberOptions... members) {
      SetConfig config = Configs.of(members);
      var timeouts = config.settings().timeouts().withElectionTimeout(timeout);
      return new VirtualSet(seed, members.length)
          .started(config.withSettings(config.settings().withTimeouts(timeouts)));
    }

    VirtualSet led(MemberOptions... members) {
      VirtualSet set = started(members);
      set.run(4L * timeout + seed * 317);
      return set;
    }

    void close(VirtualSet set, VirtualNode node) {
      for (VirtualNode other : set.nodes) {
        if (other != node) {
          set.wire.close(other, node, resets);
        }
        if (other != node && resets) {
          other.on(new Event.EvidenceOfDeath(other.core.term(), node.id));
        }
      }
    }

    void assertStaysAsItIs(VirtualSet set, VirtualNode primary) {
      long term = primary.core.term();
      assertThat(set.runUntil(40_000 + 2L * timeout, () -> !primary.writes()))
          .as("%s", set.transcript)
          .isEqualTo(-1);
      assertThat(set.nodes).allMatch(node -> node.core.term() == term);
    }

    void assertIsReplacedForGood(VirtualSet set, VirtualNode old) {
      long took = set.runUntil(2L * timeout, () -> set.writable() != null && set.writable() != old);
      assertThat(took).as("%s", set.transcript).isNotNegative();
      assertStaysAsItIs(set, set.writable());
    }
  }

  static Stream<Case> cases() {
    return LongStream.rangeClosed(1, 2)
        .boxed()
        .flatMap(
            seed -> Stream.of(2000, 10_000).map(timeout -> new Case(seed, timeout, seed % 2 == 0)));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aPrimaryIsReplacedAndDoesNotComeBackUntilItsPortOpens(Case each) {
    VirtualSet set = each.led(PREFERRED, ORDINARY, ORDINARY);
    VirtualNode old = set.node(0);
    each.close(set, old);
    old.append(set.nextEntry(old.core.term()));

    each.assertIsReplacedForGood(set, old);

    set.wire.openAll();
    assertThat(set.runUntil(3L * each.timeout, () -> set.writable() == old)).isNotNegative();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void theRestartOfAnotherMemberOpensNoPort(Case each) {
    VirtualSet set = each.led(PREFERRED, ORDINARY, ORDINARY);
    each.close(set, set.node(0));
    set.run(3L * each.timeout);
    VirtualNode primary = set.writable();
    VirtualNode other = set.node(3 - primary.id);
    other.alive = false;
    set.run(3000);
    other.start();

    set.runUntil(10_000, () -> set.node(0).view().members().get(other.id).isUp());

    assertThat(set.node(0).view().members().getFirst().obstacle()).isEqualTo(Obstacle.NO_WAY_IN);
    each.assertStaysAsItIs(set, primary);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void anArbiterIsNoWayIn(Case each) {
    VirtualSet set = each.led(PREFERRED, ORDINARY, ARBITER);
    set.wire.close(set.node(1), set.node(0), each.resets);

    each.assertIsReplacedForGood(set, set.node(0));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aMemberThatStartsBehindAClosedPortIsNeverElected(Case each) {
    VirtualSet set = each.started(PREFERRED, ORDINARY, ORDINARY);
    each.close(set, set.node(0));

    set.run(6L * each.timeout);

    assertThat(set.leaders.values()).as("%s", set.transcript).isNotEmpty().doesNotContain(0);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void oneSecondaryThatCannotConnectDisturbsNobody(Case each) {
    VirtualSet set = each.led(PREFERRED, ORDINARY, ORDINARY);
    set.wire.close(set.node(2), set.node(0), each.resets);

    each.assertStaysAsItIs(set, set.node(0));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aSecondaryThatOnlyHearsOfThePrimaryWaitsUntilThatIsGone(Case each) {
    VirtualSet set = each.led(PREFERRED, ORDINARY.withPriority(0), ORDINARY);
    set.wire.cut.add("0>2");
    set.wire.cut.add("2>0");

    each.assertStaysAsItIs(set, set.node(0));

    set.node(0).paused = true;
    assertThat(set.runUntil(each.timeout * 12L / 10, () -> set.writable() == set.node(2)))
        .isNotNegative();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void ofTwoMembersTheOneThatTakesConnectionsStaysPrimary(Case each) {
    VirtualSet set = each.led(PREFERRED, ORDINARY);
    each.close(set, set.node(1));

    each.assertStaysAsItIs(set, set.node(0));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void ofTwoMembersNoneLeadsIfThePrimaryTakesNoConnections(Case each) {
    VirtualSet set = each.led(PREFERRED, ORDINARY);
    each.close(set, set.node(0));
    set.run(15_000 + 2L * each.timeout);

    assertThat(set.runUntil(3L * each.timeout, () -> set.writable() != null)).isEqualTo(-1);
    assertThat(set.node(1).view().role().leaderId()).isEqualTo(-1);
    assertThat(set.node(1).view().members().getFirst().obstacle())
        .isEqualTo(Obstacle.TAKES_NO_CONNECTIONS);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aMemberThatIsDownIsNotShutOut(Case each) {
    VirtualSet set = each.led(PREFERRED, ORDINARY, ARBITER);
    set.node(1).paused = true;

    each.assertStaysAsItIs(set, set.node(0));
  }

  @Test
  void aMemberWithoutAWayInRefusesAHandover() {
    SingleCore bench = SingleCore.of(3).met();
    bench.now += 8000;
    bench.onlyAnswers(1, MemberState.SECONDARY, 0, SingleCore.FIRST);
    bench.onlyAnswers(2, MemberState.SECONDARY, 0, SingleCore.FIRST);
    bench.on(new Event.StepUpAsked(1, true));

    assertThat(bench.only(Effect.Refuse.class).refusal().message()).contains("can connect to it");

    bench.asked(1, 0, -1).on(new Event.StepUpAsked(2, true));
    assertThat(bench.has(Effect.StoreVote.class)).isTrue();
  }

  @Test
  void theFirstAnswersAfterALongGapDeposeNobody() {
    SingleCore bench = SingleCore.of(3).leading().asked(1, 1, 0).asked(2, 1, 0);
    for (long gap : new long[] {2000, 9000}) {
      bench.now += gap;
      bench.onlyAnswers(1, MemberState.SECONDARY, 1, SingleCore.FIRST);
      bench.onlyAnswers(2, MemberState.SECONDARY, 1, SingleCore.FIRST);
    }

    assertThat(bench.state()).isEqualTo(MemberState.PRIMARY);
  }
}
