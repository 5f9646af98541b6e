// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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
  void aStoppedCallerAlwaysLeavesAndNoCallBeginsBesideTooManyAbandonedOnes() {
    Set<CompletableFuture<?>> abandoned = ConcurrentHashMap.newKeySet();
    assertThatThrownBy(() -> SideCall.run(result::join, this::fail, abandoned, 1)).isSameAs(stop);
    assertThat(abandoned).hasSize(1);

    assertThatThrownBy(() -> SideCall.run(() -> "begun", this::fail, abandoned, 1)).isSameAs(stop);
    assertThat(SideCall.run(result::isDone, () -> result.complete("unused"), abandoned, 1))
        .isTrue();
    assertThat(abandoned).isEmpty();
  }

  private String fail() {
    throw stop;
  }
}
