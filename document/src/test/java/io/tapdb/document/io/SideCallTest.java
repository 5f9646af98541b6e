// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SideCallTest {
  private final RuntimeException stop = new IllegalStateException("stopped");
  private final CompletableFuture<String> result = new CompletableFuture<>();

  @Test
  void theCallerGetsTheResultOrWhatWasThrown() {
    assertThat(SideCall.run(result::join, () -> result.complete("late"))).isEqualTo("late");
    Error deep = new StackOverflowError();
    Supplier<String> overflowing =
        () -> {
          throw deep;
        };
    assertThatThrownBy(() -> SideCall.run(overflowing, () -> {})).isSameAs(deep);
    assertThatThrownBy(() -> SideCall.run(this::fail, () -> {})).isSameAs(stop);
  }

  @Test
  void aStoppedCallerLeavesBeforeTheCallEnds() {
    Semaphore abandoned = new Semaphore(1);
    assertThatThrownBy(() -> SideCall.run(result::join, this::fail, abandoned)).isSameAs(stop);
    assertThat(abandoned.availablePermits()).isZero();
    result.complete("unused");
    abandoned.acquireUninterruptibly();
  }

  @Test
  void aStoppedCallerWaitsIfTooManyCallsAreAbandoned() {
    int[] checks = {0};
    Runnable check =
        () -> {
          if (++checks[0] == 3) {
            result.complete("awaited");
          }
          fail();
        };
    assertThat(SideCall.run(result::join, check, new Semaphore(0))).isEqualTo("awaited");
  }

  private String fail() {
    throw stop;
  }
}
