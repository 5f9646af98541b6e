// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.Footprint;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node of 2 GiB, sampled once a second. Sizes are in MiB. */
class LoanPolicyTest {
  private final LoanPolicy policy = new LoanPolicy(512L << 20, 896L << 20);
  private final List<Integer> recalls = new ArrayList<>();
  private int second;
  private long capacity = 896;
  private long workingSet = 2000;

  private void pass(int seconds, long heap, long memtables, long charged) {
    for (int end = second + seconds; second < end; second++) {
      Footprint cache = new Footprint(Math.min(workingSet, capacity) << 20, capacity << 20);
      LoanPolicy.Decision decision =
          policy.decide(
              new LoanPolicy.Sample(
                  1000L * second, heap << 20, memtables << 20, charged << 20, cache));
      capacity = decision.cacheBytes() >> 20;
      if (decision.recall()) {
        recalls.add(second);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"200, 0, 896", "352, 160, 896", "352, 161, 880", "1024, 160, 224", "1024, 900, 112"})
  void theCacheLendsAtOnceWhatExceedsTheBase(long heap, long memtables, long left) {
    pass(1, heap, memtables, 0);
    assertThat(capacity).isEqualTo(left);
  }

  @ParameterizedTest
  @CsvSource({"64, 896", "96, 800", "400, 720"})
  void theCacheLendsAheadOfLargeWork(long charged, long left) {
    pass(1, 352, 160, charged);
    assertThat(capacity).isEqualTo(left);
  }

  @Test
  void theCacheDoesNotGrowBetweenTwoFlushes() {
    pass(1, 512, 128, 0);
    pass(4, 512, 0, 0);
    assertThat(capacity).isEqualTo(768);
    pass(1, 512, 0, 0);
    assertThat(capacity).isEqualTo(896);
  }

  @ParameterizedTest
  @CsvSource({"1024, 0, 100", "1024, 200, 2000", "540, 0, 2000"})
  void aLoanStaysIfItIsNotMissedOrInUseOrSmall(long heap, long charged, long data) {
    workingSet = data;
    pass(3600, heap, 160, charged);
    assertThat(recalls).isEmpty();
  }

  @Test
  void workThatKeepsComingBackKeepsItsLoan() {
    for (int round = 0; round < 50; round++) {
      pass(1, 1024, 0, 200);
      pass(99, 1024, 0, 0);
    }
    assertThat(recalls).containsExactly(30, 90);
  }

  @Test
  void recallsInVainBecomeRareAndAreForgottenLater() {
    pass(2000, 1024, 0, 0);
    pass(1000, 352, 0, 0);
    pass(31, 1024, 0, 0);
    assertThat(recalls).containsExactly(30, 90, 210, 450, 930, 1890, 3030);
  }
}
