// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.concern;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.MemberState;
import io.tapdb.replica.ManualClock;
import io.tapdb.replica.ScriptedMembership;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.replica.sync.Progress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A read is confirmed only by answers to a round that began after it, and ends exactly once. */
class LeadershipRoundsTest {
  private static final long TERM = 2;

  private final ScriptedMembership set = new ScriptedMembership();
  private final LeadershipRounds rounds = new LeadershipRounds(set);

  private static final class Read implements LeadershipRounds.Listener {
    final List<String> ends = new ArrayList<>();
    final RunningOperation operation =
        new RunningOperation(1, new Connection(1, "a"), "test", Doc.EMPTY, new ManualClock());

    @Override
    public void confirmed() {
      ends.add("confirmed");
    }

    @Override
    public void unsupported() {
      ends.add("unsupported");
    }

    @Override
    public void failed(TapdbException why) {
      ends.add("code " + why.code().code());
    }
  }

  private void lead(int members) {
    rounds.start();
    set.become(ScriptedMembership.config(members), MemberState.PRIMARY, TERM);
  }

  private Read read() {
    Read read = new Read();
    rounds.await(TERM, read.operation, read);
    return read;
  }

  private long round() {
    return set.progress().rows().getFirst().round();
  }

  private void answer(int member, long term, long round) {
    String host = ScriptedMembership.host(member).toString();
    set.progress().report(List.of(new Progress.Row(member, host, LogPositions.NONE, term, round)));
  }

  @Test
  void aMajorityHasToAnswer() {
    lead(5);
    Read read = read();
    answer(1, TERM, round());
    answer(1, TERM, round());
    assertThat(read.ends).isEmpty();
    answer(4, TERM, round());
    assertThat(read.ends).containsExactly("confirmed");
  }

  @Test
  void readsThatArriveDuringARoundShareTheNext() {
    lead(3);
    Read first = read();
    long during = round();
    List<Read> later = List.of(read(), read(), read());
    assertThat(round()).isEqualTo(during);
    answer(1, TERM, during);
    answer(2, TERM, during);
    assertThat(first.ends).containsExactly("confirmed");
    assertThat(later).allMatch(each -> each.ends.isEmpty());
    answer(2, TERM, during + 1);
    assertThat(later).allMatch(each -> each.ends.equals(List.of("confirmed")));
    assertThat(round()).isEqualTo(during + 1);
  }

  @Test
  void answersOfOtherTermsDoNotCount() {
    lead(3);
    Read read = read();
    answer(1, TERM - 1, round() + 100);
    answer(2, TERM + 1, round() + 100);
    assertThat(read.ends).isEmpty();
    set.become(ScriptedMembership.config(3), MemberState.SECONDARY, TERM + 1);
    assertThat(read.ends).containsExactly("code 189");
    assertThat(round()).isZero();
  }

  @Test
  void aReadOfAnEarlierTermIsNotConfirmedInALaterOne() {
    lead(3);
    set.become(ScriptedMembership.config(3), MemberState.PRIMARY, TERM + 2);
    assertThat(read().ends).containsExactly("code 189");
  }

  @Test
  void aSetOfOneAsksNobody() {
    lead(1);
    assertThat(read().ends).containsExactly("confirmed");
    assertThat(round()).isZero();
  }

  @Test
  void readsDoNotWaitForAVersionThatNeverAnswers() {
    lead(3);
    answer(1, TERM, 0);
    List<Read> reads = List.of(read(), read());
    answer(1, TERM, Progress.Row.NO_ROUNDS);
    assertThat(reads).allMatch(each -> each.ends.equals(List.of("unsupported")));
    answer(1, TERM, round());
    Read afterUpgrade = read();
    answer(1, TERM, round());
    assertThat(afterUpgrade.ends).containsExactly("confirmed");
  }

  @Test
  void aStoppedReadLeavesAndTheOthersGoOn() {
    lead(3);
    Read killed = read();
    Read next = read();
    killed.operation.stop(ErrorCode.INTERRUPTED);
    rounds.endStopped();
    answer(1, TERM, round());
    Read last = read();
    rounds.close();
    assertThat(killed.ends).containsExactly("code 11601");
    assertThat(next.ends).containsExactly("confirmed");
    assertThat(last.ends).containsExactly("code 11600");
  }
}
