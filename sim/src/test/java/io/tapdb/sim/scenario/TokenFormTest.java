// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Pending.show;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.level.FeatureLevel;
import org.junit.jupiter.api.Test;

/** Goal: a client gets only tokens with which it can resume on every member. */
class TokenFormTest {
  private static String nextToken(TestSet set, StreamClient stream, int id) {
    set.primary().ok("{insert: 'c', documents: [{_id: " + id + "}], writeConcern: {w: 3}}");
    String token = show(stream.next(1).getFirst(), "_id");
    assertThat(stream.place()).isEqualTo(token);
    return token;
  }

  @Test
  void tokensGetTheirTypeByteWithTheLastUpgradeAndRaiseNoLevel() {
    try (TestSet set = TestSet.of(3).atLevelZero()) {
      set.member(2).restartKnowing(FeatureLevel.LINKS);
      set.initiate().advance(3000);
      StreamClient stream = StreamClient.open(set.primary(), "");
      String plain = nextToken(set, stream, 1);
      assertThat(plain).containsPattern("\"[0-9A-F]{26}\"");
      set.member(2).restartKnowing(FeatureLevel.NEWEST);
      set.advance(5000);
      assertThat(nextToken(set, stream, 2)).containsPattern("\"82[0-9A-F]{26}\"");
      assertThat(StreamClient.open(set.member(2), "resumeAfter: " + plain).summary(1))
          .containsExactly("insert 2");
      assertThat(set.primary().markedLevel()).isEqualTo(FeatureLevel.CHANGE_STREAMS);
    }
  }

  @Test
  void aResumedStreamKeepsItsTypeByteUntilAMemberIsKnownToBeOld() {
    try (TestSet set = TestSet.of(3).atLevelZero()) {
      set.initiate().advance(3000);
      String typed = nextToken(set, StreamClient.open(set.primary(), ""), 1);
      set.isolate(set.member(2), true);
      set.member(1).restartKnowing(FeatureLevel.NEWEST);
      set.advance(5000);
      set.primary().ok("{insert: 'c', documents: [{_id: 2}], writeConcern: {w: 2}}");
      StreamClient stream = StreamClient.open(set.member(1), "resumeAfter: " + typed);
      assertThat(show(stream.next(1).getFirst(), "_id")).containsPattern("\"82[0-9A-F]{26}\"");

      set.member(2).restartKnowing(FeatureLevel.LINKS);
      set.isolate(set.member(2), false);
      set.advance(15_000);
      assertThat(nextToken(set, stream, 3)).containsPattern("\"[0-9A-F]{26}\"");
    }
  }
}
