// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PoolGrowthTest {
  private static final int MANY = 1000;

  private boolean idle;
  private long ended;
  private int longTasks;
  private final PoolGrowth growth = new PoolGrowth(new PoolGrowth.Sizes(4, 16, 40), () -> idle, 0);

  private int after(int looks, int endingInEach, int pending) {
    int size = 0;
    for (int look = 0; look < looks; look++) {
      ended += endingInEach;
      size = growth.next(ended, pending, longTasks);
    }
    return size;
  }

  @Test
  void aFloodOfShortTasksOnBusyProcessorsGetsNoMoreThreads() {
    assertThat(after(100, 5, MANY)).isEqualTo(4);
  }

  @Test
  void aPauseOfTheCollectorAddsNone() {
    after(1, 0, MANY);
    assertThat(after(1, 5, MANY)).isEqualTo(4);
  }

  @Test
  void tasksThatLeaveProcessorsIdleGetMore() {
    idle = true;
    assertThat(after(10, 5, MANY)).as("the time before does not count").isEqualTo(4);
    assertThat(after(100, 5, MANY)).isEqualTo(16);
  }

  @Test
  void shortTasksKeepTheirThreadsBesideLongOnes() {
    longTasks = 3;
    assertThat(after(100, 5, MANY)).isEqualTo(7);
  }

  @Test
  void longTasksGetThreadsBesideThemWhileOthersWait() {
    assertThat(after(100, 0, 5)).isEqualTo(8);
    assertThat(after(150, 0, MANY)).isEqualTo(40);
  }

  @Test
  void tasksOfSomeTensOfMillisecondsAddNone() {
    for (int task = 0; task < 100; task++) {
      assertThat(after(8, 0, MANY)).isEqualTo(4);
      after(1, 1, MANY);
    }
  }
}
