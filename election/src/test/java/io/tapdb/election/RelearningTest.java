// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.election.Relearning.Lesson;
import io.tapdb.election.Relearning.Testimony;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.Configs;
import io.tapdb.election.config.MemberOptions;
import io.tapdb.election.config.SetConfig;
import io.tapdb.oplog.OpTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The cases in which a member must be let back; the explorer has those in which it must not. */
class RelearningTest {
  private static final ConfigVersion VERSION = new ConfigVersion(1, 3);
  private static final OpTime OLD = OpTime.of(5, 1, 2);
  private static final OpTime NEW = OpTime.of(9, 1, 3);
  private static final Testimony PRIMARY = new Testimony(true, 3, true, VERSION, false, NEW, true);
  private static final Testimony STALE = new Testimony(true, 2, false, VERSION, false, OLD, true);
  private static final Testimony EARLY = new Testimony(true, 2, false, VERSION, false, OLD, false);
  private static final Testimony EMPTY =
      new Testimony(false, 0, false, ConfigVersion.NONE, false, OpTime.NULL, true);

  /** What member 0 learns from the members after it. */
  private static Optional<Lesson> learn(SetConfig config, Testimony... answers) {
    Map<Integer, Testimony> heard = new HashMap<>();
    for (Testimony each : answers) {
      heard.put(heard.size() + 1, each);
    }
    return Relearning.learn(config.withVersion(VERSION), 0, heard);
  }

  @Test
  void allOtherVotersAreEnoughWhateverTheyRemember() {
    assertThat(learn(Configs.ordinary(3), PRIMARY)).isEmpty();
    assertThat(learn(Configs.ordinary(3), PRIMARY, EARLY)).contains(new Lesson(3, NEW));
    assertThat(learn(Configs.ordinary(3), EARLY, EMPTY)).contains(new Lesson(2, OLD));
    assertThat(learn(Configs.ordinary(1))).contains(new Lesson(0, OpTime.NULL));
  }

  @Test
  void fewerNeedThePrimaryAndLateAnswersOfMembersThatRemember() {
    SetConfig five = Configs.ordinary(5);
    assertThat(learn(five, PRIMARY, STALE, STALE)).contains(new Lesson(3, NEW));
    assertThat(learn(five, STALE, STALE, STALE)).isEmpty();
    assertThat(learn(five, PRIMARY, STALE, EARLY)).isEmpty();
    assertThat(learn(five, PRIMARY, STALE, EMPTY)).isEmpty();
    assertThat(learn(Configs.ordinary(4), PRIMARY, STALE)).isPresent();
  }

  @Test
  void aMemberWithoutAVoteDoesNotWaitForLateAnswers() {
    SetConfig added = Configs.with(Configs.ordinary(4), 0, MemberOptions.NON_VOTING);
    assertThat(learn(added, PRIMARY, EARLY)).isPresent();
  }
}
