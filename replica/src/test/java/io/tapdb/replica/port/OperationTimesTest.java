// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Wait;
import io.tapdb.replica.ManualClock;
import io.tapdb.replica.port.OperationTimes.Part;
import org.junit.jupiter.api.Test;

final class OperationTimesTest {
  private static final long MILLI = 1_000_000;

  private final ManualClock clock = new ManualClock();
  private final OperationTimes times = new OperationTimes(clock.nanos());

  private void waitFor(Wait what, long millis) {
    times.waitsFor(what, clock);
    clock.advance(millis);
  }

  @Test
  void theScanOfALinearizableReadIsNoWaitForMembers() {
    clock.advance(2000);
    waitFor(Wait.MEMBERS, 1);
    times.ended(Part.PLAN, clock.nanos());

    assertThat(times.nanos(Part.PLAN)).isEqualTo(2001 * MILLI);
    assertThat(times.memberWait(Part.PLAN)).isEqualTo(MILLI);
    assertThat(times.presentMemberWait(clock.nanos())).isZero();
  }

  @Test
  void theWaitForAThreadAfterThatForAClusterTimeIsNoneEither() {
    waitFor(Wait.CLUSTER_TIME, 1);
    waitFor(Wait.THREAD, 500);
    waitFor(Wait.CLUSTER_TIME, 2);
    assertThat(times.presentMemberWait(clock.nanos())).isEqualTo(3 * MILLI);

    times.ended(Part.QUEUE, clock.nanos());
    assertThat(times.memberWait(Part.QUEUE)).isEqualTo(3 * MILLI);
  }

  @Test
  void aConflictMarksOnlyItsOwnPhase() {
    waitFor(Wait.TRANSACTION, 5);
    times.ended(Part.PLAN, clock.nanos());
    times.ended(Part.COMMIT, clock.nanos());

    assertThat(times.wasInConflict(Part.PLAN)).isTrue();
    assertThat(times.wasInConflict(Part.COMMIT)).isFalse();
    assertThat(times.isInConflict()).isFalse();
  }
}
